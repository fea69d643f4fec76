package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.platform.dispatch.ApiError;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RedactionTest {

    private static final String HANDLE = "hush" + "A1-_".repeat(10);

    static Stream<ApiError> errorsThatQuoteSecrets() {
        return Stream.of(
                AwsError.SIGNATURE_DOES_NOT_MATCH.exception("x-amz-security-token:hush", "hush"),
                AwsError.INCOMPLETE_SIGNATURE.exception("Unsupported AWS 'algorithm': 'AWS4-X,Signature=hush'"),
                SqsError.RECEIPT_HANDLE.exception("hush \" hush\nhush"),
                SqsError.RECEIPT_HANDLE.exception("a\" hush \"b\" hush\nhush"),
                SqsError.RECEIPT_HANDLE_OF_OTHER_QUEUE.exception(HANDLE),
                SqsError.RECEIPT_HANDLE_EXPIRED.exception(HANDLE),
                SqsError.MESSAGE_GONE.exception(HANDLE),
                OciErrors.notAuthenticated("The Authorization header is malformed: expected at: signature=hush"),
                OciErrors.cannotParse("The body is not well-formed JSON: Unrecognized token 'hush'"),
                MnsErrors.invalidEndpoint("ftp://user:hush@host"));
    }

    @ParameterizedTest
    @MethodSource("errorsThatQuoteSecrets")
    void secretsAreLeftOut(ApiError error) {
        assertThat(error.message()).contains("hush");
        assertThat(Redaction.message(error)).doesNotContain("hush").hasSizeGreaterThan(10);
    }

    @Test
    void theReasonIsKept() {
        assertThat(Redaction.message(SqsError.RECEIPT_HANDLE_EXPIRED.exception(HANDLE)))
                .isEqualTo("Value ... for parameter ReceiptHandle is invalid. Reason: The receipt handle has expired.");
        assertThat(Redaction.message(SqsError.RECEIPT_HANDLE.exception("a")))
                .isEqualTo("The input receipt handle ... is not a valid receipt handle.");
    }

    @Test
    void textsAreShortAndOnOneLine() {
        assertThat(Redaction.message(MnsErrors.invalidArgument("a ".repeat(100_000))))
                .hasSize(300);
        assertThat(Redaction.name("a".repeat(100_000))).hasSize(Redaction.MAX_NAME_LENGTH);
        assertThat(Redaction.name("a\n\u202eb")).isEqualTo("a??b");
        assertThat(Redaction.name("orders?X-Amz-Signature=hush")).isEqualTo("orders?...");
    }
}
