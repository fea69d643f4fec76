package dev.polyqueue.platform.openapi;

import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Swagger's parser, which returns the {@code messages} about a document, its {@code version} and its {@code paths}. It
 * needs swagger-core 2 and Springdoc needs 3, so it runs in a class loader of its own.
 */
public final class SwaggerParser implements Function<String, Map<String, Object>> {

    @SuppressWarnings("unchecked")
    static Function<String, Map<String, Object>> load() throws IOException, ReflectiveOperationException {
        List<URL> urls = new ArrayList<>();
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        try (Stream<Path> older = Files.list(Path.of("target", "older-libraries"))) {
            for (Path entry : Stream.concat(
                            older,
                            Stream.of(classPath.split(File.pathSeparator)).map(Path::of))
                    .toList()) {
                urls.add(entry.toUri().toURL());
            }
        }
        return (Function<String, Map<String, Object>>)
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())
                        .loadClass(SwaggerParser.class.getName())
                        .getConstructor()
                        .newInstance();
    }

    @Override
    public Map<String, Object> apply(String document) {
        ParseOptions options = new ParseOptions();
        options.setResolve(true);
        SwaggerParseResult result = new OpenAPIV3Parser().readContents(document, null, options);
        return Map.of(
                "messages", result.getMessages(),
                "version", result.getOpenAPI().getOpenapi(),
                "paths", List.copyOf(result.getOpenAPI().getPaths().keySet()));
    }
}
