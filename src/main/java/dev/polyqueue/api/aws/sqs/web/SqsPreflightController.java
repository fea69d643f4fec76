package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.web.Cors;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;

/**
 * Tells browsers whether a web page may call SQS.
 *
 * @see <a href="https://fetch.spec.whatwg.org/#http-cors-protocol">The CORS protocol</a>
 */
@ApiController(Api.SQS)
class SqsPreflightController {

    private final Cors cors;

    SqsPreflightController(AwsSettings settings) {
        this.cors = new Cors(settings.corsOrigins());
    }

    /** Succeeds for every origin, but only an allowed one gets the CORS headers that the browser requires. */
    @RequestMapping(path = "/**", method = RequestMethod.OPTIONS)
    ResponseEntity<Void> preflight(
            @RequestHeader(name = HttpHeaders.ORIGIN, required = false) @Nullable String origin,
            @RequestHeader(name = HttpHeaders.ACCESS_CONTROL_REQUEST_HEADERS, required = false) @Nullable
                    String headers) {
        return ResponseEntity.ok()
                .headers(all -> all.setAll(cors.preflightHeaders(origin, headers)))
                .build();
    }
}
