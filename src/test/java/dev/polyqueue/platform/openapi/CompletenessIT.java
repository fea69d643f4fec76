package dev.polyqueue.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.AwsActionHandlerMapping;
import dev.polyqueue.api.aws.action.LambdaActions;
import dev.polyqueue.api.aws.action.SnsActions;
import dev.polyqueue.platform.dispatch.ApiHandlerMapping;
import dev.polyqueue.testing.TestServer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.util.StringUtils;

/**
 * The documents of SQS, SNS and Lambda describe exactly the actions that exist. Each other API has a
 * {@code RoutesDescribedIT}.
 */
class CompletenessIT {

    private static AwsActionHandlerMapping mapping(String service) {
        return TestServer.shared().bean(service + "HandlerMapping", AwsActionHandlerMapping.class);
    }

    @Test
    void theSnsDocumentDescribesExactlyTheExistingActions() {
        Stream<Operation> ofLocalStack = Document.of(ApiDocument.SERVER).operations().stream()
                .filter(operation -> operation.path().startsWith("/_aws/sns/"));
        assertThat(Stream.concat(Document.of(ApiDocument.SNS).operations().stream(), ofLocalStack))
                .extracting(operation -> StringUtils.capitalize(operation.id()))
                .containsExactlyInAnyOrderElementsOf(mapping("sns").actions());
        assertThat(mapping("sns").awsActions())
                .filteredOn(action -> !action.equals(SnsActions.GET_CALLER_IDENTITY))
                .containsExactlyInAnyOrderElementsOf(SnsActions.SUPPORTED);
    }

    @Test
    void theLambdaDocumentAndTheKeysNameExactlyTheExistingActions() {
        assertThat(TestServer.shared()
                        .bean("lambdaHandlerMapping", ApiHandlerMapping.class)
                        .actions())
                .containsExactlyInAnyOrderElementsOf(LambdaActions.SUPPORTED)
                .containsExactlyInAnyOrderElementsOf(Document.of(ApiDocument.LAMBDA).operations().stream()
                        .map(Operation::id)
                        .toList());
    }

    @Test
    void theSqsDocumentDescribesExactlyTheExistingActions() {
        assertThat(Document.of(ApiDocument.SQS).operations())
                .extracting(Operation::id)
                .containsExactlyInAnyOrderElementsOf(mapping("sqs").awsActions());
        assertThat(Document.of(ApiDocument.SQS).operations()).allSatisfy(operation -> {
            assertThat(operation.path()).isEqualTo("/#X-Amz-Target=AmazonSQS." + operation.id());
            assertThat(operation.method()).isEqualTo("post");
            assertThat(operation.parameters())
                    .contains(new Operation.Parameter("header", "X-Amz-Target", "AmazonSQS." + operation.id()));
        });
    }
}
