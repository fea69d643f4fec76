package dev.polyqueue.command;

import dev.polyqueue.command.ServerClient.Answer;
import dev.polyqueue.command.ServerClient.Receiver;
import dev.polyqueue.command.ServerClient.RefusedException;
import dev.polyqueue.command.ServerClient.Request;
import dev.polyqueue.engine.concurrent.Deadline;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The console's API with retries. A change keeps its idempotency key, so it happens at most once. */
final class ConsoleApi {

    private static final String KEY = "Idempotency-Key";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Outlasts the 20 seconds for which a dead server's change counts as in progress. */
    private static final Duration RETRY_TIME = Duration.ofSeconds(30);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);
    private static final int TOO_MANY_REQUESTS = 429;

    /** A change has failed, and may have been made. */
    static final class OutcomeUnknownException extends CommandException {

        private final String reason;

        private OutcomeUnknownException(CommandException cause) {
            super(cause.getMessage() + "\nThe change may or may not have been made.", cause);
            this.reason = String.valueOf(cause.getMessage());
        }

        String reason() {
            return reason;
        }
    }

    private final ServerClient client;
    private final Duration retryTime;
    private boolean hasAnswered;

    ConsoleApi(ServerClient client) {
        this(client, RETRY_TIME);
    }

    ConsoleApi(ServerClient client, Duration retryTime) {
        this.client = client;
        this.retryTime = retryTime;
    }

    /** A path with a query. */
    static String path(String path, Map<String, String> query) {
        return query.entrySet().stream()
                .map(each -> encode(each.getKey()) + "=" + encode(each.getValue()))
                .collect(Collectors.joining("&", path + "?", ""));
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    Answer get(String path) {
        return retried(new Request("GET", path, Map.of(), null, TIMEOUT));
    }

    /** Reads the pages of a list, for as long as the reader returns true. Returns whether it has read them all. */
    boolean pages(String path, Predicate<Answer> reader) {
        String after = "";
        while (true) {
            Answer page = get(path + after);
            if (!reader.test(page)) {
                return false;
            }
            if (!page.body().hasNonNull("next")) {
                return true;
            }
            after = "&after=" + encode(page.body().path("next").asString());
        }
    }

    /** Is not retried, because the receiver may have passed on a part. */
    <T> T download(String path, String type, Duration timeout, Receiver<T> receiver) {
        return client.send(new Request("GET", path, Map.of(), null, timeout), response -> {
            if (!String.valueOf(response.getContentType()).startsWith(type)) {
                throw client.foreignAnswer();
            }
            return receiver.receive(response);
        });
    }

    /** Posts a question, which changes nothing and so needs no key. */
    JsonNode ask(String path, String type, byte[] body) {
        return retried(new Request("POST", path, Map.of("Content-Type", type), body, TIMEOUT))
                .body();
    }

    /** @param body null for none */
    JsonNode change(String method, String path, @Nullable JsonNode body) {
        byte[] bytes = body == null ? new byte[0] : body.toString().getBytes(StandardCharsets.UTF_8);
        return change(method, path, ServerClient.JSON, bytes);
    }

    /** @throws CommandException if it fails. Nothing was changed, unless it is an {@link OutcomeUnknownException} */
    JsonNode change(String method, String path, String type, byte[] body) {
        Map<String, String> headers =
                Map.of("Content-Type", type, KEY, UUID.randomUUID().toString());
        try {
            return retried(new Request(method, path, headers, body, TIMEOUT)).body();
        } catch (RefusedException refused) {
            if (!refused.hasCode("KeyNotStored")) {
                throw refused;
            }
        }
        // The database's disk is full, and this change may be the one that frees space
        try {
            return client.send(new Request(method, path, Map.of("Content-Type", type), body, TIMEOUT))
                    .body();
        } catch (CommandException failure) {
            throw isTemporary(failure) ? new OutcomeUnknownException(failure) : failure;
        }
    }

    /** Asks the server what an action would do. */
    JsonNode preview(Target target, String action, JsonNode body) {
        return preview(target.path("/previews/" + action, Map.of()), body);
    }

    JsonNode preview(String path, JsonNode body) {
        try {
            return change("POST", path, body);
        } catch (OutcomeUnknownException lost) {
            throw new CommandException(lost.reason() + "\nNothing was changed.", lost);
        }
    }

    private Answer retried(Request request) {
        Deadline deadline = null;
        String cause = "";
        for (Duration pause = FIRST_PAUSE; ; pause = Collections.min(List.of(pause.multipliedBy(2), MAX_PAUSE))) {
            try {
                Answer answer = client.send(request);
                hasAnswered = true;
                return answer;
            } catch (CommandException failure) {
                boolean isRepeated = deadline != null;
                deadline = isRepeated ? deadline : Deadline.after(retryTime);
                // Before the first answer, only the server's own error shows that the URL is right
                boolean isRightUrl = hasAnswered || (failure instanceof RefusedException busy && !busy.hasCode(""));
                if (!isTemporary(failure)
                        || !isRightUrl
                        || Objects.requireNonNull(deadline).hasPassed()) {
                    if (failure instanceof RefusedException refused && refused.hasCode("OutcomeUnknown")) {
                        // Only the earlier attempt's answer says what is wrong
                        throw new OutcomeUnknownException(new CommandException(cause + failure.getMessage(), failure));
                    }
                    boolean isUnknown = isRepeated || isTemporary(failure);
                    throw isUnknown && request.headers().containsKey(KEY)
                            ? new OutcomeUnknownException(failure)
                            : failure;
                }
                cause = isRepeated ? cause : failure.getMessage() + "\n";
                Deadline.after(pause).await();
            }
        }
    }

    private static boolean isTemporary(CommandException failure) {
        return !(failure instanceof RefusedException refused)
                || (refused.isFailure() && !refused.hasCode("KeyNotStored"))
                || refused.status() == TOO_MANY_REQUESTS
                || refused.hasCode("InProgress");
    }
}
