package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.xml.RootElement;
import dev.polyqueue.api.mns.xml.XmlReader;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiHandlerMapping;
import dev.polyqueue.platform.http.JsonBody;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Method;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.condition.RequestCondition;

/**
 * Maps MNS requests to controller methods: by method, path and parameters as usual, and by {@link RootElement} or
 * {@link BodyMember}.
 */
@Component
class MnsHandlerMapping extends ApiHandlerMapping {

    MnsHandlerMapping() {
        super(Api.MNS);
    }

    @Override
    protected @Nullable RequestCondition<?> getCustomMethodCondition(Method method) {
        RootElement root = method.getAnnotation(RootElement.class);
        if (root != null) {
            return new BodyCondition(body -> XmlReader.hasRoot(body, root.value()));
        }
        BodyMember member = method.getAnnotation(BodyMember.class);
        return member == null ? null : new BodyCondition(body -> JsonBody.hasMember(body, member.value()));
    }

    /** Matches requests whose body passes a test. A malformed body is reported after the credentials are checked. */
    private record BodyCondition(Predicate<byte[]> matches) implements RequestCondition<BodyCondition> {

        @Override
        public @Nullable BodyCondition getMatchingCondition(HttpServletRequest request) {
            return ApiCall.find(request) instanceof MnsCall call
                            && matches.test(call.request().body())
                    ? this
                    : null;
        }

        @Override
        public BodyCondition combine(BodyCondition ofMethod) {
            return ofMethod;
        }

        @Override
        public int compareTo(BodyCondition other, HttpServletRequest request) {
            return 0;
        }
    }
}
