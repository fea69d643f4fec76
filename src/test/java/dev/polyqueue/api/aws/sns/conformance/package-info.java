/** Tests of SNS through the official SDKs. Sections are those of {@code spec/sns.md}. */
package dev.polyqueue.api.aws.sns.conformance;
