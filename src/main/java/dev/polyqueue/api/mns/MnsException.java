package dev.polyqueue.api.mns;

import dev.polyqueue.engine.EngineException;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An MNS error, created by {@link MnsErrors}. */
public final class MnsException extends RuntimeException {

    private static final Logger log = LoggerFactory.getLogger(MnsException.class);

    private final int status;
    private final String code;

    /** The text that the signature should have covered; null for all other errors. */
    private final @Nullable String stringToSign;

    MnsException(int status, String code, String message) {
        this(status, code, message, null);
    }

    MnsException(int status, String code, String message, @Nullable String stringToSign) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
        this.stringToSign = stringToSign;
    }

    int status() {
        return status;
    }

    /** The code by which clients distinguish errors (contract section 1.10). */
    String code() {
        return code;
    }

    String text() {
        return String.valueOf(getMessage());
    }

    /** The XML document of the error. {@code HostId} gets the base URL without its path. */
    byte[] document(String requestId, String baseUrl) {
        int path = baseUrl.indexOf('/', baseUrl.indexOf("://") + 3);
        return new XmlWriter("Error")
                .text("Code", code)
                .text("Message", text())
                .text("RequestId", requestId)
                .text("HostId", path < 0 ? baseUrl : baseUrl.substring(0, path))
                .text("StringToSign", stringToSign)
                .bytes();
    }

    /** The MNS error for a failure of an operation. Logs unexpected failures. */
    static MnsException of(Throwable failure) {
        Throwable cause = EngineException.causeOf(failure);
        if (cause instanceof MnsException error) {
            return error;
        }
        if (cause instanceof EngineException.QueueMissing) {
            return MnsErrors.noQueue();
        }
        if (cause instanceof EngineException.Overloaded) {
            return MnsErrors.throttled();
        }
        if (cause instanceof EngineException.StoreUnavailable
                || cause instanceof EngineException.QueueChanged
                || cause instanceof CancellationException) {
            return MnsErrors.unavailable();
        }
        log.error("Unexpected error while handling an MNS request", cause);
        return MnsErrors.internal();
    }
}
