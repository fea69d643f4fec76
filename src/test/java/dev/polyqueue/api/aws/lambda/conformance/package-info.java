/** Tests of Lambda triggers through the official SDKs. Sections are those of {@code docs/contract/lambda.md}. */
package dev.polyqueue.api.aws.lambda.conformance;
