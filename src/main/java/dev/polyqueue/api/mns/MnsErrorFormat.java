package dev.polyqueue.api.mns;

import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ErrorFormat;
import java.util.Map;
import java.util.regex.Pattern;

/** Writes the errors of the web server as XML, the only format that clients can read (contract section 1.10). */
final class MnsErrorFormat implements ErrorFormat {

    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");

    private final MnsSettings settings;

    MnsErrorFormat(MnsSettings settings) {
        this.settings = settings;
    }

    @Override
    public boolean fits(ApiRequest request) {
        return MnsRequestDetector.isMns(request) || MnsRequestDetector.mayBeMns(request);
    }

    @Override
    public Report report(ApiRequest request, int status) {
        String id = Ids.newRequestId();
        return new Report(
                status,
                XmlWriter.CONTENT_TYPE,
                Map.of("x-mns-request-id", id, MnsRequestDetector.VERSION_HEADER, MnsRequestDetector.VERSION),
                error(request, status).document(id, settings.hostOf(request)));
    }

    /** The MNS error for a refusal by the server, which reports only a status. */
    private static MnsException error(ApiRequest request, int status) {
        return switch (status) {
            case 400 -> MnsErrors.invalidArgument(reason(request));
            case 431 -> MnsErrors.invalidArgument("The headers have more than 64 KB");
            case 417 -> MnsErrors.invalidArgument("Expect must be 100-continue");
            case 501 -> MnsErrors.invalidArgument("Transfer-Encoding must be chunked");
            case 505 -> MnsErrors.invalidArgument("The HTTP version must be 1.0 or 1.1");
            default -> MnsErrors.internal();
        };
    }

    private static String reason(ApiRequest request) {
        String length = request.header("Content-Length");
        if (length != null && !LENGTH.matcher(length).matches()) {
            return "Content-Length must be a number of bytes";
        }
        if (request.header("Transfer-Encoding") != null) {
            return "The headers or the chunks of the body are not well-formed";
        }
        return request.header("Host") == null ? "The request has no Host header" : "The headers are not well-formed";
    }
}
