package dev.polyqueue.platform.dispatch;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.stereotype.Component;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerMapping;

/**
 * Gives the dispatcher the method that was chosen before Spring Security. No other mapping ever sees a call of an API.
 */
@Component
final class SelectedHandlerMapping implements HandlerMapping, PriorityOrdered {

    private final HttpRequestHandler noSuchOperation;

    SelectedHandlerMapping(ApiResponder responder) {
        this.noSuchOperation = (request, _) -> {
            ApiCall call = Objects.requireNonNull(ApiCall.find(request));
            responder.fail(call, call.noSuchOperation());
        };
    }

    @Override
    public @Nullable HandlerExecutionChain getHandler(HttpServletRequest request) {
        ApiCall call = ApiCall.find(request);
        return call == null
                ? null
                : new HandlerExecutionChain(Objects.requireNonNullElse(call.handler(), noSuchOperation));
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
