package dev.polyqueue.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.AwsActionHandlerMapping;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.Test;

/** The SQS document describes exactly the actions that exist. Each other dialect has a {@code RoutesDescribedIT}. */
class CompletenessIT {

    @Test
    void theSqsDocumentDescribesExactlyTheExistingActions() {
        assertThat(Document.of(ApiDocument.SQS).operations())
                .extracting(Operation::id)
                .containsExactlyInAnyOrderElementsOf(
                        TestServer.shared().bean(AwsActionHandlerMapping.class).awsActions());
        assertThat(Document.of(ApiDocument.SQS).operations()).allSatisfy(operation -> {
            assertThat(operation.path()).isEqualTo("/#X-Amz-Target=AmazonSQS." + operation.id());
            assertThat(operation.method()).isEqualTo("post");
            assertThat(operation.parameters())
                    .contains(new Operation.Parameter("header", "X-Amz-Target", "AmazonSQS." + operation.id()));
        });
    }
}
