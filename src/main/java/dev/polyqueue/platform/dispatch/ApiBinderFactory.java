package dev.polyqueue.platform.dispatch;

import jakarta.servlet.ServletRequest;
import java.beans.PropertyEditorSupport;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.support.WebBindingInitializer;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.InvocableHandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.ServletRequestDataBinderFactory;

/**
 * Applies a call's {@link ApiCall#numberParser}. An {@code @InitBinder} method could do that too, but Spring searches
 * the annotations of such a method again for every request.
 */
final class ApiBinderFactory extends ServletRequestDataBinderFactory {

    ApiBinderFactory(List<InvocableHandlerMethod> binderMethods, @Nullable WebBindingInitializer initializer) {
        super(binderMethods, initializer);
    }

    @Override
    public void initBinder(WebDataBinder binder, NativeWebRequest request) throws Exception {
        super.initBinder(binder, request);
        ApiCall call = ApiCall.find((ServletRequest) request.getNativeRequest());
        ToIntFunction<String> parser = call == null ? null : call.numberParser();
        if (parser != null) {
            PropertyEditorSupport editor = new PropertyEditorSupport() {
                @Override
                public void setAsText(String text) {
                    setValue(parser.applyAsInt(text));
                }
            };
            binder.registerCustomEditor(Integer.class, editor);
            binder.registerCustomEditor(int.class, editor);
        }
    }
}
