package dev.polyqueue.security;

import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.task.TaskEndedEvent;
import dev.polyqueue.platform.condition.Condition;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.JsonBody;
import dev.polyqueue.provisioning.Difference;
import dev.polyqueue.provisioning.Step;
import dev.polyqueue.security.keys.UserDirectory;
import dev.polyqueue.security.login.OidcLoginFailedEvent;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.context.event.EventListener;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.event.AuthenticationFailureBadCredentialsEvent;
import org.springframework.security.authentication.event.InteractiveAuthenticationSuccessEvent;
import org.springframework.security.authentication.event.LogoutSuccessEvent;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.authentication.WebAuthenticationDetails;
import org.springframework.stereotype.Component;

/**
 * Logs logins, changes and exports made outside the queue APIs, and the ends of tasks. No line contains a password or
 * any part of a message.
 */
@Component
public class AuditLog {

    private static final Logger log = LoggerFactory.getLogger(AuditLog.class);

    /**
     * The parameters and body fields to log: they identify the queue or topic and the action. Others may contain parts
     * of messages.
     */
    static final List<String> PARAMETERS = List.of("api", "account", "region", "group");

    private static final Set<String> BODY_FIELDS = Set.of("name", "displayName", "action");

    /** The request attribute with the fields that a controller has {@linkplain #note noted}. */
    private static final String NOTES = AuditLog.class.getName() + ".notes";

    private static final String RETRY = AuditLog.class.getName() + ".retry";

    private static final int MAX_VALUE_LENGTH = 400;
    private static final int MAX_FILTER_CONDITIONS = 50;
    private static final Pattern UNSAFE = Pattern.compile("[\\p{C}\\p{Z}]");

    private final UserDirectory users;
    private final AccessMode mode;

    AuditLog(UserDirectory users, AccessMode mode) {
        this.users = users;
        this.mode = mode;
    }

    @EventListener
    void loggedIn(InteractiveAuthenticationSuccessEvent event) {
        log.info("login {}", caller(event.getAuthentication().getName(), event.getAuthentication()));
    }

    @EventListener
    void loggedOut(LogoutSuccessEvent event) {
        log.info("logout {}", caller(event.getAuthentication().getName(), event.getAuthentication()));
    }

    /**
     * Omits an unknown user name, because it may be a password typed into the wrong field. Throttled attempts publish
     * no event.
     */
    @EventListener
    void loginFailed(AuthenticationFailureBadCredentialsEvent event) {
        Authentication attempt = event.getAuthentication();
        String name = users.find(attempt.getName()).isPresent() ? attempt.getName() : "-";
        log.warn("login-failed {} reason=bad_credentials", caller(name, attempt));
    }

    @EventListener
    void loginFailed(OidcLoginFailedEvent event) {
        String details = event.details() == null ? "" : " " + event.details();
        log.warn("login-failed user=- address={} reason={}{}", safe(event.address()), safe(event.reason()), details);
    }

    /** Logs one of the changes that a request makes by applying queue files. Values are left out. */
    public void applied(HttpServletRequest request, Step step) {
        String keys = step.differences().stream().map(Difference::key).collect(Collectors.joining(","));
        log.info(
                "apply {} action={} object={}{}",
                caller(request),
                step.action().name().toLowerCase(Locale.ROOT),
                safe(step.object()),
                keys.isEmpty() ? "" : " keys=" + safe(keys));
    }

    /** Adds a field to a request's line, such as the number of messages that it has changed. */
    public static void note(HttpServletRequest request, String name, Object value) {
        Object before = Objects.requireNonNullElse(request.getAttribute(NOTES), "");
        request.setAttribute(NOTES, before + " " + name + "=" + safe(value.toString()));
    }

    /** Makes a request's line begin with {@code retry}, because an earlier line already stands for its change. */
    public static void markAsRetry(HttpServletRequest request) {
        request.setAttribute(RETRY, true);
    }

    /** Who has sent a request to the console, for {@link #origin}. */
    public static String caller(HttpServletRequest request) {
        return caller(request.getRemoteUser(), request.getRemoteAddr());
    }

    /** @param user a user's or key's name; null on an open server */
    public static String caller(@Nullable String user, String address) {
        return "user=" + safe(Objects.requireNonNullElse(user, "-")) + " address=" + safe(address);
    }

    /**
     * Describes a request for a task. The task stores this, because it may end on another server.
     *
     * @param name the queue's name as people know it
     * @param parameters the consumer group and the conditions that select the messages, after the
     *     {@link ConditionRedactor}
     */
    public static String origin(String caller, QueueKey queue, String name, Map<String, String> parameters) {
        String group = parameters.get("group");
        return "%s queue=%s api=%s account=%s region=%s%s filter=%s"
                .formatted(
                        caller,
                        safe(name),
                        queue.provider().queueApi(),
                        safe(queue.account()),
                        safe(queue.region()),
                        group == null ? "" : " group=" + safe(group),
                        conditions(parameters));
    }

    /** @param parameters as for {@link #origin} */
    public static String conditions(Map<String, String> parameters) {
        String filter = new TreeMap<>(parameters)
                .entrySet().stream()
                        .filter(each -> !PARAMETERS.contains(each.getKey()))
                        .limit(MAX_FILTER_CONDITIONS)
                        .map(each -> safe(
                                Condition.isParameter(each.getKey())
                                        ? Condition.parse(each.getValue()).toString()
                                        : each.getKey() + "=" + each.getValue()))
                        .collect(Collectors.joining("&"));
        return filter.isEmpty() ? "all" : filter;
    }

    @EventListener
    void taskEnded(TaskEndedEvent task) {
        log.info(
                "task {} action={} selected={} count={} status={} id={}",
                task.origin(),
                task.action().toLowerCase(Locale.ROOT),
                task.selected(),
                task.done(),
                task.status().toLowerCase(Locale.ROOT),
                task.id());
    }

    private static String caller(String name, Authentication login) {
        String address = login.getDetails() instanceof WebAuthenticationDetails web ? web.getRemoteAddress() : "-";
        return caller(name, address);
    }

    /** The audit filter. It runs between authentication and authorization, so that denied attempts are logged too. */
    void doFilter(ServletRequest servletRequest, ServletResponse servletResponse, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) servletRequest;
        HttpServletResponse response = (HttpServletResponse) servletResponse;
        if (!isAudited(request)) {
            chain.doFilter(request, response);
            return;
        }
        // On an open server, every test would otherwise log its clock changes and resets
        Level level = !mode.isSecured() && AdminRoutes.TEST_TOOLS.matches(request) ? Level.DEBUG : Level.INFO;
        String kind = AdminRoutes.CHANGES.matches(request) ? "change" : "export";
        String line = describe(request);
        IntConsumer write = status -> log.atLevel(level)
                .log(
                        "{} {}{} status={}",
                        request.getAttribute(RETRY) == null ? kind : "retry",
                        line,
                        Objects.requireNonNullElse(request.getAttribute(NOTES), ""),
                        status);
        try {
            chain.doFilter(request, response);
        } catch (AccessDeniedException refused) {
            write.accept(HttpServletResponse.SC_FORBIDDEN);
            throw refused;
        } catch (IOException | ServletException | RuntimeException failure) {
            write.accept(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
            throw failure;
        }
        if (request.isAsyncStarted()) {
            request.getAsyncContext().addListener(new Completion(() -> write.accept(response.getStatus())));
        } else {
            write.accept(response.getStatus());
        }
    }

    /** Anonymous requests to a secured server are not audited, because anybody could fill the log with them. */
    private boolean isAudited(HttpServletRequest request) {
        return request.getDispatcherType() == DispatcherType.REQUEST
                && AdminRoutes.DATA.matches(request)
                && (AdminRoutes.WRITES.matches(request) || AdminRoutes.EXPORTS.matches(request))
                && (request.getRemoteUser() != null || !mode.isSecured());
    }

    private static String describe(HttpServletRequest request) {
        StringJoiner line = new StringJoiner(" ")
                .add(caller(request))
                .add("method=" + safe(request.getMethod()))
                .add("path="
                        + safe(request.getRequestURI()
                                .substring(request.getContextPath().length())));
        for (String name : PARAMETERS) {
            String[] values = request.getParameterValues(name);
            if (values != null) {
                line.add(name + "=" + safe(String.join(",", values)));
            }
        }
        bodyFields(request).forEach((name, value) -> line.add(name + "=" + safe(value)));
        return line.toString();
    }

    /**
     * Parses the body as a stream, so that padding can neither hide a field nor use up memory. Imports are skipped,
     * because they contain only messages.
     */
    private static Map<String, String> bodyFields(HttpServletRequest request) {
        ApiRequest wire = ApiRequest.find(request);
        return wire == null || AdminRoutes.IMPORTS.matches(request)
                ? Map.of()
                : JsonBody.scalars(wire.body(), BODY_FIELDS);
    }

    /**
     * Truncates a value and replaces whitespace and control characters, so that a caller cannot forge fields or lines.
     */
    private static String safe(String value) {
        return UNSAFE.matcher(value.substring(0, Math.min(value.length(), MAX_VALUE_LENGTH)))
                .replaceAll("_");
    }

    /** Runs a task when an asynchronous request is over, however it ends. */
    private record Completion(Runnable task) implements AsyncListener {

        @Override
        public void onComplete(AsyncEvent event) {
            task.run();
        }

        /**
         * Registers again, because the container drops its listeners whenever a request restarts asynchronous
         * processing.
         */
        @Override
        public void onStartAsync(AsyncEvent event) {
            event.getAsyncContext().addListener(this);
        }

        @Override
        public void onTimeout(AsyncEvent event) {}

        @Override
        public void onError(AsyncEvent event) {}
    }
}
