package dev.polyqueue.api.oci;

import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import dev.polyqueue.platform.web.HttpExchange;
import dev.polyqueue.platform.web.RequestObserver;
import tools.jackson.databind.json.JsonMapper;

/** An OCI Queue request and its answer. */
final class OciExchange extends HttpExchange<OciResponse> {

    private static final String TYPE = "application/json";
    private static final JsonMapper JSON = JsonMapper.builder()
            .changeDefaultPropertyInclusion(inclusion ->
                    inclusion.withValueInclusion(com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL))
            .build();

    private final String requestId;

    /** The body of an error. */
    record Problem(String code, String message) {}

    OciExchange(ApiRequest request, ApiResponse response, String requestId, RequestObserver observer) {
        super(request, response, observer);
        this.requestId = requestId;
    }

    @Override
    protected void render(OciResponse answer, ApiResponse to) {
        to.status(answer.status()).header("opc-request-id", requestId);
        answer.headers().forEach(to::header);
        if (answer.body() != null) {
            to.contentType(TYPE).body(JSON.writeValueAsBytes(answer.body()));
        }
    }

    @Override
    protected void renderError(Throwable failure, ApiResponse to) {
        OciException error = OciErrors.of(failure);
        to.status(error.status())
                .header("opc-request-id", requestId)
                .contentType(TYPE)
                .body(JSON.writeValueAsBytes(new Problem(error.code(), String.valueOf(error.getMessage()))));
    }

    @Override
    protected boolean mustArrive(OciResponse answer) {
        return answer.undelivered() != null;
    }

    @Override
    protected void undelivered(OciResponse answer) {
        if (answer.undelivered() != null) {
            answer.undelivered().run();
        }
    }
}
