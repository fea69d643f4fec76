package dev.polyqueue.api.aws.error;

import dev.polyqueue.platform.http.ErrorMessages;

/** The protocol and signature errors that all services share. Values replace {@code %s} in the texts. */
public enum AwsError {
    UNKNOWN_OPERATION(AwsErrorShape.UNKNOWN_OPERATION, "The action %s is not valid for this endpoint."),
    NOT_JSON(AwsErrorShape.SERIALIZATION, "The request body is not a valid JSON object."),
    NOT_A_FORM(AwsErrorShape.SERIALIZATION, "The request is not valid form data."),
    CONFLICTING_ENTRIES(AwsErrorShape.INVALID_PARAMETER_VALUE, "The request has two different values for %s '%s'."),
    CONTENT_ENCODING(AwsErrorShape.SERIALIZATION, "The content encoding %s is not supported."),
    NOT_COMPRESSED(AwsErrorShape.SERIALIZATION, "The request body is not valid gzip data."),
    NOT_CONVERTIBLE(AwsErrorShape.SERIALIZATION, "%s can not be converted to %s"),
    STRUCTURE_NOT_EXPECTED(AwsErrorShape.SERIALIZATION, "Start of structure or map found where not expected."),
    LIST_NOT_EXPECTED(AwsErrorShape.SERIALIZATION, "Start of list found where not expected"),
    UNWRAPPED_LIST(AwsErrorShape.SERIALIZATION, "Top level element may not be treated as a list"),
    NOT_BASE64(AwsErrorShape.SERIALIZATION, "The value of %s is not valid base64."),
    TRACE_HEADER_TOO_LONG(AwsErrorShape.INVALID_PARAMETER_VALUE, "The trace header must not be longer than %s bytes."),
    INTERNAL_FAILURE(
            AwsErrorShape.INTERNAL_FAILURE,
            "The request processing has failed because of an unknown error, exception or failure."),
    SERVICE_UNAVAILABLE(
            AwsErrorShape.SERVICE_UNAVAILABLE, "The request has failed due to a temporary failure of the server."),
    MISSING_AUTHENTICATION_TOKEN(AwsErrorShape.MISSING_AUTHENTICATION_TOKEN, "Request is missing Authentication Token"),
    INCOMPLETE_SIGNATURE(AwsErrorShape.INCOMPLETE_SIGNATURE, "%s"),
    UNKNOWN_ACCESS_KEY(AwsErrorShape.UNRECOGNIZED_CLIENT, "The security token included in the request is invalid."),
    INVALID_SIGNATURE(AwsErrorShape.INVALID_SIGNATURE, "%s"),
    /** The values are the canonical request and the string to sign, so that clients can compare them with their own. */
    SIGNATURE_DOES_NOT_MATCH(
            AwsErrorShape.INVALID_SIGNATURE,
            "The request signature we calculated does not match the signature you provided. "
                    + "Check your AWS Secret Access Key and signing method. "
                    + "Consult the service documentation for details.\n\n"
                    + "The Canonical String for this request should have been\n'%s'\n\n"
                    + "The String-to-Sign should have been\n'%s'\n"),
    SERVICE_NOT_SUPPORTED(
            AwsErrorShape.SERVICE_NOT_SUPPORTED,
            "This request is for the AWS service %s, but Polyqueue supports only SQS, SNS and Lambda triggers."
                    + " Run another emulator alongside it: point AWS_ENDPOINT_URL at that emulator, and"
                    + " AWS_ENDPOINT_URL_SQS and AWS_ENDPOINT_URL_SNS at Polyqueue."),
    LAMBDA_OPERATION_NOT_SUPPORTED(
            AwsErrorShape.SERVICE_NOT_SUPPORTED,
            "This request is for the AWS service lambda, but Polyqueue does not run functions. It"
                    + " supports only event source mappings, their tags, and the calls that scripts use to manage"
                    + " functions. To invoke a function, call its own endpoint. For anything else, run another"
                    + " emulator alongside Polyqueue and point AWS_ENDPOINT_URL_LAMBDA at it."),
    PAGE_NOT_ALLOWED(AwsErrorShape.ACCESS_DENIED, "Access to the resource %s is denied. %s."),
    NOT_AUTHORIZED(AwsErrorShape.ACCESS_DENIED, "User: %s is not authorized to perform: %s on resource: %s %s");

    private final ErrorShape shape;
    private final String text;

    AwsError(ErrorShape shape, String text) {
        this.shape = shape;
        this.text = text;
    }

    /** @param values replace the placeholders in the text, in this order */
    public AwsException exception(Object... values) {
        return new AwsException(shape, ErrorMessages.format(text, values));
    }
}
