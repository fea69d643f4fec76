package dev.polyqueue.api.aws.error;

/** The error shapes that the services share, whether or not their models list them. */
public enum AwsErrorShape implements ErrorShape {
    INVALID_PARAMETER_VALUE("InvalidParameterValueException", "InvalidParameterValue", 400),
    MISSING_PARAMETER("MissingRequiredParameterException", "MissingParameter", 400),
    SERIALIZATION("SerializationException", "MalformedInput", 400),
    ACCESS_DENIED("AccessDeniedException", "AccessDenied", 403),
    MISSING_AUTHENTICATION_TOKEN("MissingAuthenticationTokenException", "MissingAuthenticationToken", 403),
    INCOMPLETE_SIGNATURE("IncompleteSignatureException", "IncompleteSignature", 400),
    UNRECOGNIZED_CLIENT("UnrecognizedClientException", "InvalidClientTokenId", 403),
    INVALID_SIGNATURE("InvalidSignatureException", "SignatureDoesNotMatch", 403),
    UNKNOWN_OPERATION("UnknownOperationException", "InvalidAction", 400),
    /** Polyqueue's own error. Its status is 400 because some SDKs would retry a 501. */
    SERVICE_NOT_SUPPORTED("ServiceNotSupported", "ServiceNotSupported", 400),
    INTERNAL_ERROR("InternalError", "InternalError", 500),
    INTERNAL_FAILURE("InternalFailure", "InternalFailure", 500),
    SERVICE_UNAVAILABLE("ServiceUnavailable", "ServiceUnavailable", 503);

    private final String type;
    private final String code;
    private final int status;

    AwsErrorShape(String name, String code, int status) {
        this.type = "com.amazon.coral.service#" + name;
        this.code = code;
        this.status = status;
    }

    @Override
    public String type() {
        return type;
    }

    @Override
    public String code() {
        return code;
    }

    @Override
    public int status() {
        return status;
    }
}
