package dev.polyqueue.admin.idempotency;

import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.idempotency.IdempotencyService;
import dev.polyqueue.engine.idempotency.KeyClaim;
import dev.polyqueue.engine.idempotency.KeyClaim.Answer;
import dev.polyqueue.engine.idempotency.KeyClaim.Granted;
import dev.polyqueue.engine.idempotency.KeyClaim.Taken;
import dev.polyqueue.engine.idempotency.KeyedRequest;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.http.Problem;
import dev.polyqueue.security.AdminRoutes;
import dev.polyqueue.security.AuditLog;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.Principal;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.util.ContentCachingResponseWrapper;
import org.springframework.web.util.WebUtils;

/**
 * Runs a change that has an {@code Idempotency-Key} once, and gives its retries the first answer. It comes after Spring
 * Security, so a retry needs the same rights as the change.
 */
@Component
class IdempotencyInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private static final String HEADER = "Idempotency-Key";
    private static final String REPLAYED = "Idempotent-Replayed";
    private static final Pattern KEY = Pattern.compile("[!-~]{1,255}");
    private static final String ATTEMPT = IdempotencyInterceptor.class.getName();

    /** A longer parameter names no account, and would not fit into an index. */
    private static final int MAX_ACCOUNT_LENGTH = 255;

    /** @param response holds the whole answer until the last dispatch has ended */
    private record Attempt(Granted claim, ContentCachingResponseWrapper response) {}

    private final IdempotencyService keys;

    IdempotencyInterceptor(IdempotencyService keys) {
        this.keys = keys;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).addPathPatterns("/_polyqueue/**");
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
            throws IOException {
        if (request.getHeader(HEADER) == null
                || request.getAttribute(ATTEMPT) != null // an asynchronous controller's second dispatch
                || !(handler instanceof HandlerMethod)
                || !AdminRoutes.WRITES.matches(request)) {
            return true;
        }
        ApiRequest wire = Objects.requireNonNull(ApiRequest.find(request));
        switch (claim(request, wire)) {
            case Granted claim -> {
                wire.exchange().whenClosed(() -> keys.abandonIfRunning(claim));
                ContentCachingResponseWrapper buffered =
                        WebUtils.getNativeResponse(response, ContentCachingResponseWrapper.class);
                request.setAttribute(ATTEMPT, new Attempt(claim, Objects.requireNonNull(buffered)));
                return true;
            }
            case Answer answer -> {
                AuditLog.markAsRetry(request);
                replay(answer, response);
            }
            case Taken taken -> {
                if (taken == Taken.IN_PROGRESS) {
                    AuditLog.markAsRetry(request);
                }
                refuse(taken, response);
            }
        }
        return false;
    }

    private KeyClaim claim(HttpServletRequest request, ApiRequest wire) {
        try {
            return keys.claim(identify(request, wire), wire::reserveForResponse);
        } catch (StoreUnavailableException failure) {
            if (Outage.of(failure) != Outage.DISK_FULL) {
                throw failure;
            }
            // The client must still be able to free space
            throw InvalidRequestException.refused(
                    507,
                    "KeyNotStored",
                    "The database is out of disk space, so nothing was changed. To delete or purge, send the request"
                            + " without its " + HEADER);
        }
    }

    private KeyedRequest identify(HttpServletRequest request, ApiRequest wire) {
        List<String> given = Collections.list(request.getHeaders(HEADER));
        if (given.size() > 1 || !KEY.matcher(given.getFirst()).matches()) {
            throw new InvalidRequestException(
                    "Send one " + HEADER + " header, with 1 to 255 ASCII letters, digits and punctuation marks");
        }
        // The kind of login separates an identity provider's user from a user in the keys file who has the same name
        Principal login = request.getUserPrincipal();
        String user = login == null ? "" : login.getClass().getSimpleName() + " " + login.getName();
        return new KeyedRequest(
                DigestUtils.sha256Hex(given.getFirst() + " " + user),
                DigestUtils.sha256Hex(String.join(
                        " ",
                        wire.method(),
                        wire.pathWithinApplication(),
                        Objects.toString(wire.query(), ""),
                        HexFormat.of().formatHex(wire.bodySha256()))),
                account(request));
    }

    /** A request that names no account, or {@code default}, may change any of the default accounts. */
    private static @Nullable String account(HttpServletRequest request) {
        String account = request.getParameter("account");
        if (account == null || account.isEmpty()) {
            return TestAccounts.DEFAULT;
        }
        return account.length() > MAX_ACCOUNT_LENGTH ? null : account;
    }

    private static void replay(Answer answer, HttpServletResponse response) throws IOException {
        response.setStatus(answer.status());
        response.setHeader(REPLAYED, "true");
        if (answer.contentType() != null) {
            response.setContentType(answer.contentType());
        }
        response.getOutputStream().write(answer.body());
    }

    private static void refuse(Taken taken, HttpServletResponse response) throws IOException {
        Problem problem = switch (taken) {
            case IN_PROGRESS -> {
                response.setHeader(HttpHeaders.RETRY_AFTER, "1");
                yield Problem.of(409, "InProgress", "An earlier attempt at this change is still running. Try again");
            }
            case OUTCOME_UNKNOWN ->
                Problem.of(
                        409,
                        "OutcomeUnknown",
                        "An earlier attempt may or may not have made this change, so it was not repeated. Check"
                                + " before you make it again");
            case BY_ANOTHER_REQUEST ->
                Problem.of(
                        422,
                        "IdempotencyKeyReused",
                        "This " + HEADER + " belongs to another request. Use a new key for each change");
        };
        problem.writeTo(response);
    }

    /** Runs before the answer is sent, so a client that has it also finds it recorded. */
    @Override
    public void afterCompletion(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable Exception unhandled) {
        if (request.getAttribute(ATTEMPT) instanceof Attempt(Granted claim, ContentCachingResponseWrapper answer)) {
            int status = answer.getStatus();
            if (unhandled == null && changedNothing(request, status)) {
                keys.release(claim);
            } else if (unhandled != null || HttpStatusCode.valueOf(status).is5xxServerError()) {
                keys.abandon(claim);
            } else {
                keys.answer(claim, new Answer(status, answer.getContentType(), answer.getContentAsByteArray()));
            }
        }
    }

    /** A test tool's check fails with 408 or 409, and may have advanced the clock by then. */
    private static boolean changedNothing(HttpServletRequest request, int status) {
        return request.getAttribute(DispatcherServlet.EXCEPTION_ATTRIBUTE) instanceof InvalidRequestException
                || (HttpStatusCode.valueOf(status).is4xxClientError() && status != 408 && status != 409);
    }
}
