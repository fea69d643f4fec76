/** Tests of Lambda triggers through the official SDKs. Sections are those of {@code spec/lambda.md}. */
package dev.polyqueue.api.aws.lambda.conformance;
