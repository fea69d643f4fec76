package dev.polyqueue.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.mns.web.JsonApi;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiHandlerMapping;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.function.support.RouterFunctionMapping;
import org.springframework.web.servlet.handler.AbstractUrlHandlerMapping;
import org.springframework.web.servlet.mvc.condition.NameValueExpression;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.RequestMappingInfoHandlerMapping;

/**
 * A route that Spring has mapped.
 *
 * @param api null for the server's own routes
 * @param request an example without credentials
 * @param takesBody whether the controller method has a parameter that is read from JSON, XML or a form
 */
record Route(@Nullable Api api, RawRequest request, boolean takesBody) {

    static final String SQS_JSON = "application/x-amz-json-1.0";

    Route(@Nullable Api api, RawRequest request) {
        this(api, request, false);
    }

    /** Asks every handler mapping, and fails if there is one whose routes it cannot list. */
    static List<Route> allOf(TestServer server) throws IOException {
        List<Route> routes = new ArrayList<>();
        for (HandlerMapping mapping : server.beans(HandlerMapping.class)) {
            if (mapping instanceof RequestMappingInfoHandlerMapping methods) {
                Api api = mapping instanceof ApiHandlerMapping ofApi ? ofApi.api() : null;
                methods.getHandlerMethods().forEach((info, handler) -> routes.addAll(of(api, info, handler)));
            } else if (mapping instanceof AbstractUrlHandlerMapping urls) {
                assertThat(urls.getRootHandler()).isNull();
                for (String pattern : urls.getHandlerMap().keySet()) {
                    files(pattern).forEach(path -> routes.add(new Route(null, RawRequest.of("GET", path))));
                }
            } else if (mapping instanceof RouterFunctionMapping functions) {
                assertThat(functions.getRouterFunction()).isNull();
            } else {
                assertThat(mapping.getClass().getSimpleName())
                        .as("a mapping without routes of its own")
                        .isEqualTo("SelectedHandlerMapping");
            }
        }
        return routes.stream().distinct().toList();
    }

    private static List<String> files(String pattern) throws IOException {
        if (!pattern.equals("/console/**")) {
            return List.of(example(pattern));
        }
        try (Stream<Path> files = Files.list(Path.of("src/main/resources/static/console"))) {
            return files.filter(file -> !file.toFile().isHidden()) // such as macOS's .DS_Store
                    .map(file -> "/console/" + file.getFileName())
                    .toList();
        }
    }

    private static List<Route> of(@Nullable Api api, RequestMappingInfo info, HandlerMethod handler) {
        Set<RequestMethod> methods = info.getMethodsCondition().getMethods();
        List<Route> routes = new ArrayList<>();
        for (String pattern : info.getPatternValues()) {
            for (RequestMethod method : methods.isEmpty() ? Set.of(RequestMethod.POST) : methods) {
                RawRequest request = RawRequest.of(method.name(), example(pattern));
                for (NameValueExpression<String> parameter :
                        info.getParamsCondition().getExpressions()) {
                    if (!parameter.isNegated()) {
                        request = request.withParameter(
                                parameter.getName() + "=" + Objects.requireNonNullElse(parameter.getValue(), "1"));
                    }
                }
                routes.add(
                        new Route(api, api == null ? request : onTheWire(api, request, handler), takesBody(handler)));
            }
        }
        return routes;
    }

    private static boolean takesBody(HandlerMethod handler) {
        return Stream.of(handler.getMethodParameters())
                .anyMatch(parameter -> parameter.hasParameterAnnotation(RequestBody.class)
                        || parameter.getParameterType().isRecord()
                                && parameter.getParameterType().getSimpleName().endsWith("Request"));
    }

    private static String example(String pattern) {
        return pattern.replaceAll("\\{[^/]*}|\\*\\*", "x").replace("*", "");
    }

    /** The APIs map normalized requests. */
    private static RawRequest onTheWire(Api api, RawRequest request, HandlerMethod handler) {
        return switch (api) {
            case SQS -> sqs(request);
            case SNS -> sns(request);
            case OCI, LAMBDA ->
                List.of("POST", "PUT").contains(request.method())
                        ? request.withBody("application/json", "{}")
                        : request;
            case MNS -> request.target().startsWith("/actions/") ? mnsManagement(request) : mns(request, handler);
        };
    }

    private static RawRequest sns(RawRequest request) {
        if (!request.target().contains("/actions/")) {
            return request;
        }
        String action = request.target().substring(request.target().lastIndexOf('/') + 1);
        String version = action.equals("GetCallerIdentity") ? "2011-06-15" : "2010-03-31";
        return RawRequest.of("POST", "/")
                .withBody("application/x-www-form-urlencoded", "Action=" + action + "&Version=" + version);
    }

    /** An action in the JSON protocol at the root, and in the query protocol at the URL of a queue. */
    private static RawRequest sqs(RawRequest request) {
        String action = request.target().substring(request.target().lastIndexOf('/') + 1);
        if (request.method().equals("OPTIONS")) {
            return RawRequest.of("OPTIONS", "/")
                    .with("Origin", "http://localhost:3000")
                    .with("Access-Control-Request-Method", "POST");
        }
        if (request.target().startsWith("/actions/")) {
            return RawRequest.of("POST", "/")
                    .with("X-Amz-Target", "AmazonSQS." + action)
                    .withBody(SQS_JSON, "{}");
        }
        return request.target().startsWith("/resource/actions/")
                ? RawRequest.of("POST", "/000000000000/x")
                        .withBody("application/x-www-form-urlencoded", "Action=" + action)
                : request;
    }

    private static RawRequest mnsManagement(RawRequest request) {
        return request.to("/")
                .with("x-acs-version", "2022-01-19")
                .with("x-acs-action", request.target().substring("/actions/".length()));
    }

    /** The version header chooses XML or JSON. Some operations are told apart by their body's root. */
    private static RawRequest mns(RawRequest route, HandlerMethod handler) {
        boolean isJson = route.target().startsWith(JsonApi.PATH + "/");
        RawRequest request = isJson
                ? route.to(route.target().substring(JsonApi.PATH.length())).with("x-mns-version", "2026-04-09")
                : route.with("x-mns-version", "2015-06-06");
        return MergedAnnotations.from(handler.getMethod()).stream()
                .filter(annotation ->
                        annotation.getType().getSimpleName().equals(isJson ? "BodyMember" : "RootElement"))
                .map(root -> root.getString("value"))
                .map(root -> isJson
                        ? request.withBody("application/json", "{\"" + root + "\":[]}")
                        : request.withBody("text/xml", "<" + root + "/>"))
                .findFirst()
                .orElse(request);
    }
}
