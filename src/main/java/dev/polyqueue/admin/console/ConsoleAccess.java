package dev.polyqueue.admin.console;

import dev.polyqueue.admin.console.ConsoleSettings.Mode;
import dev.polyqueue.platform.web.ApiDescription;
import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import dev.polyqueue.platform.web.ErrorFormat.Report;
import dev.polyqueue.platform.web.HttpApi;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides who may use the console, and forwards their requests to its servlets before an API can take them for its own. */
public final class ConsoleAccess {

    /** Where the console's pages are. */
    public static final String PAGE = "/console/";


    /** Those that change nothing. */
    private static final Set<String> READING = Set.of("GET", "HEAD");

    private static final String BASIC = "Basic ";

    private final ConsoleSettings settings;
    private final Supplier<Stream<ApiDescription>> apis;

    /** @param apis called when the first request arrives */
    ConsoleAccess(ConsoleSettings settings, Supplier<Stream<ApiDescription>> apis) {
        this.settings = settings;
        this.apis = apis;
    }

    /** Whether there is a console. */
    public boolean isOn() {
        return settings.console() != Mode.OFF
                && (password() != null || apis.get().noneMatch(ApiDescription::requiresSignatures));
    }

    /** Whether people may look, but change nothing. */
    boolean isReadOnly() {
        return settings.console() == Mode.READ_ONLY;
    }

    private @Nullable String password() {
        String password = settings.consolePassword();
        return password == null || password.isEmpty() ? null : password;
    }


    /** The error for a request that may not use the console; null if it may. */
    @Nullable
    Report refusal(HttpServletRequest request) {
        if (!isOn()) {
            return whyOff();
        }
        if (!isAllowed(request.getHeader("Authorization"))) {
            return Report.json(401, "PasswordRequired", "The console needs a password. Any user name will do")
                    .withHeaders(Map.of("WWW-Authenticate", "Basic realm=\"Polyqueue\", charset=\"UTF-8\""));
        }
        if (isReadOnly() && !READING.contains(request.getMethod())) {
            return Report.json(
                    403, "ReadOnly", "The console is read-only. To change something with it, set POLYQUEUE_CONSOLE=on");
        }
        return null;
    }

    private Report whyOff() {
        return Report.json(
                404,
                "ConsoleOff",
                settings.console() == Mode.OFF
                        ? "The console is off. To turn it on, set POLYQUEUE_CONSOLE=on"
                        : "The console is off because requests must be signed. To turn it on, set POLYQUEUE_CONSOLE_PASSWORD");
    }

    private boolean isAllowed(@Nullable String authorization) {
        String password = password();
        if (password == null) {
            return true;
        }
        if (authorization == null || !authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return false;
        }
        try {
            String credentials = new String(
                    Base64.getDecoder()
                            .decode(authorization.substring(BASIC.length()).trim()),
                    StandardCharsets.UTF_8);
            byte[] given = credentials.substring(credentials.indexOf(':') + 1).getBytes(StandardCharsets.UTF_8);
            return MessageDigest.isEqual(given, password.getBytes(StandardCharsets.UTF_8));
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }
}
