package dev.polyqueue.platform.openapi;

import com.github.therapi.runtimejavadoc.CommentFormatter;
import com.github.therapi.runtimejavadoc.RuntimeJavadoc;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.providers.SpringDocJavadocProvider;
import org.springframework.util.StringUtils;

/** Converts Javadoc to the Markdown of OpenAPI descriptions. Springdoc would keep its HTML and its line breaks. */
final class MarkdownJavadocProvider extends SpringDocJavadocProvider {

    private final CommentFormatter formatter = new CommentFormatter();

    @Override
    public String getClassJavadoc(Class<?> type) {
        return markdown(super.getClassJavadoc(type));
    }

    @Override
    public Map<String, String> getRecordClassParamJavadoc(Class<?> type) {
        Map<String, String> components = new LinkedHashMap<>(super.getRecordClassParamJavadoc(type));
        components.replaceAll((_, text) -> markdown(text));
        return components;
    }

    /** Looks up the method directly. Springdoc searches its class, and misses non-public methods. */
    @Override
    public String getMethodJavadocDescription(Method method) {
        return markdown(formatter.format(RuntimeJavadoc.getJavadoc(method).getComment()));
    }

    @Override
    public String getMethodJavadocReturn(Method method) {
        return markdown(formatter.format(RuntimeJavadoc.getJavadoc(method).getReturns()));
    }

    @Override
    public @Nullable String getParamJavadoc(Method method, String name) {
        return RuntimeJavadoc.getJavadoc(method).getParams().stream()
                .filter(parameter -> parameter.getName().equals(name))
                .map(parameter -> markdown(formatter.format(parameter.getComment())))
                .findAny()
                .orElse(null);
    }

    @Override
    public String getFieldJavadoc(Field field) {
        return markdown(super.getFieldJavadoc(field));
    }

    @Override
    public String getFirstSentence(String text) {
        return text.split("(?<=\\.)\\s", 2)[0];
    }

    private static String markdown(String html) {
        return StringUtils.capitalize(html.strip()
                .replaceAll("\\s+", " ")
                .replaceAll(" ?<p> ?", "\n\n")
                .replaceAll("</?code>", "`")
                .replaceAll("</?em>", "*")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&quot;", "\"")
                .replace("&amp;", "&"));
    }
}
