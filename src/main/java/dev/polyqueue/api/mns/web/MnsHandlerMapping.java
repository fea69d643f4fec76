package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.dispatch.ApiCall;
import dev.polyqueue.api.dispatch.ApiHandlerMapping;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.xml.RootElement;
import dev.polyqueue.engine.queue.Api;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.condition.RequestCondition;

/** Maps MNS requests to controller methods: by method, path and parameters as usual, and by {@link RootElement}. */
@Component
class MnsHandlerMapping extends ApiHandlerMapping {

    MnsHandlerMapping() {
        super(Api.MNS);
    }

    @Override
    protected @Nullable RequestCondition<?> getCustomMethodCondition(Method method) {
        RootElement root = method.getAnnotation(RootElement.class);
        return root == null ? null : new RootElementCondition(root.value());
    }

    /** Matches requests whose body is an XML document with this root element. */
    private record RootElementCondition(String name) implements RequestCondition<RootElementCondition> {

        @Override
        public @Nullable RootElementCondition getMatchingCondition(HttpServletRequest request) {
            try {
                return ApiCall.find(request) instanceof MnsCall call
                                && call.document().name().equals(name)
                        ? this
                        : null;
            } catch (MnsException malformed) {
                return null; // reported later, after the credentials and the queue have been checked
            }
        }

        @Override
        public RootElementCondition combine(RootElementCondition ofMethod) {
            return ofMethod;
        }

        @Override
        public int compareTo(RootElementCondition other, HttpServletRequest request) {
            return 0;
        }
    }
}
