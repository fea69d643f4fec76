package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.InputErrors;
import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.http.JsonBody;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/**
 * Turns the lines of one import into messages that the queue accepts, and notes what they lose. The body and the delay
 * of a line without an {@code api} stay as they were written.
 */
final class ImportConverter {

    /** The fields of an export that a send ignores. */
    private static final Set<String> READ_ONLY = Set.of("api", "id", "receiveCount", "deadLetterSource", "error");

    /** @param leftOut the fields that the queue does not support */
    record Converted(OutgoingMessage message, Set<Field> leftOut, Set<ImportDifference> differences) {}

    private final Queue queue;
    private final ImportOptions options;
    private final ApiRegistry apis;
    private final QueueAdminAdapter target;
    private final Set<Field> supported;
    private final MessageSender sender;
    private final JsonMapper json;
    private final MessageFitter fitter;

    ImportConverter(Queue queue, ImportOptions options, ApiRegistry apis, MessageSender sender, JsonMapper json) {
        this.queue = queue;
        this.options = options;
        this.apis = apis;
        this.target = apis.of(queue);
        this.supported = target.messageFields(queue);
        this.sender = sender;
        this.json = json;
        this.fitter = new MessageFitter(this::isAccepted, queue.isFifo());
    }

    /** @throws InvalidRequestException if the line is not a message that the queue accepts */
    Converted convert(String line) {
        Map<String, String> facts = JsonBody.scalars(line.getBytes(StandardCharsets.UTF_8), READ_ONLY);
        if (facts.containsKey("error")) {
            throw new InvalidRequestException("The export failed here: " + facts.get("error"));
        }
        OutgoingMessage original = parse(line);
        String group = supported.contains(Field.CHANNEL) ? original.channel() : original.messageGroup();
        String otherGroup = supported.contains(Field.CHANNEL) ? original.messageGroup() : original.channel();
        if (group != null || otherGroup == null) {
            return convert(original, facts, group != null ? group : options.messageGroup());
        }
        if (queue.isFifo()) {
            return convert(original, facts, otherGroup);
        }
        // A standard queue works without the group, whose name the other API may not allow
        try {
            return convert(original, facts, facts.containsKey("api") ? otherGroup : null);
        } catch (InvalidRequestException _) {
            return convert(original, facts, null);
        }
    }

    /** @param group the message group or channel, whichever the queue has */
    private Converted convert(OutgoingMessage original, Map<String, String> facts, @Nullable String group) {
        QueueAdminAdapter source = source(facts.get("api"));
        Set<ImportDifference> differences = EnumSet.noneOf(ImportDifference.class);
        String deduplicationId =
                original.deduplicationId() == null && (source != null || options.messageGroup() != null)
                        ? facts.get("id")
                        : original.deduplicationId();
        OutgoingMessage message = new OutgoingMessage(
                        source == null ? original.body() : body(original.body(), source, differences),
                        original.attributes(),
                        source == null ? original.delay() : delay(original.delay(), differences),
                        original.priority(),
                        group,
                        group,
                        deduplicationId,
                        original.systemAttributes())
                .only(supported);
        boolean isExported = source != null || facts.containsKey("id");
        if (isExported && !isAccepted(message)) {
            message = fitter.fit(message, differences);
        }
        compare(original, sender.check(queue, message).attributes(), differences);
        if (!facts.getOrDefault("receiveCount", "0").equals("0")) {
            differences.add(ImportDifference.RECEIVE_COUNT);
        }
        if (facts.containsKey("deadLetterSource")) {
            differences.add(ImportDifference.DEAD_LETTER_SOURCE);
        }
        Set<Field> leftOut = original.fields();
        leftOut.removeAll(supported);
        if (group != null
                && Stream.of(original.channel(), original.messageGroup())
                        .allMatch(given -> given == null || given.equals(group))) {
            leftOut.removeAll(Set.of(Field.CHANNEL, Field.MESSAGE_GROUP));
        }
        return new Converted(message, leftOut, differences);
    }

    private boolean isAccepted(OutgoingMessage message) {
        try {
            sender.check(queue, message.only(supported));
            return true;
        } catch (InvalidRequestException _) {
            return false;
        }
    }

    private OutgoingMessage parse(String line) {
        try (JsonParser parser = JsonBody.open(line)) {
            OutgoingMessage message = json.readValue(parser, OutgoingMessage.class);
            if (message == null) {
                throw new InvalidRequestException("The line must be a JSON object");
            }
            return message;
        } catch (JacksonException invalid) {
            throw new InvalidRequestException(InputErrors.ofJson("line", invalid));
        }
    }

    private @Nullable QueueAdminAdapter source(@Nullable String name) {
        return name == null
                ? null
                : apis.all().stream()
                        .filter(api -> api.api().name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new InvalidRequestException("api must be SQS, OCI or MNS, not " + name));
    }

    /** Gives the body the form in which the target's SDKs read what the source's SDKs sent. */
    private @Nullable String body(@Nullable String body, QueueAdminAdapter source, Set<ImportDifference> differences) {
        if (body == null || !options.convertBodies() || source.hasBase64Bodies() == target.hasBase64Bodies()) {
            return body;
        }
        if (target.hasBase64Bodies()) {
            return Base64.getEncoder().encodeToString(body.getBytes(StandardCharsets.UTF_8));
        }
        String decoded = MessageBodies.fromBase64(body);
        if (decoded == null) {
            differences.add(ImportDifference.BODY_NOT_DECODED);
        }
        return Objects.requireNonNullElse(decoded, body);
    }

    /** A message that was not delayed does not get the queue's delay, which would put it behind those that were. */
    private Integer delay(@Nullable Integer remaining, Set<ImportDifference> differences) {
        int seconds = Objects.requireNonNullElse(remaining, 0);
        if (seconds > target.maxDelay() && supported.contains(Field.DELAY)) {
            differences.add(ImportDifference.DELAY_SHORTENED);
        }
        return Math.min(seconds, target.maxDelay());
    }

    private static void compare(OutgoingMessage original, Attributes stored, Set<ImportDifference> differences) {
        for (OutgoingMessage.Attribute attribute : original.attributes()) {
            Attributes.Attribute kept = stored.find(Objects.toString(attribute.name(), ""));
            if (kept != null && !typeOf(attribute.type()).equalsIgnoreCase(typeOf(kept.type()))) {
                differences.add(ImportDifference.ATTRIBUTE_TYPE);
            }
        }
        if (Stream.concat(Stream.of(OutgoingMessage.AWS_TRACE), OutgoingMessage.MNS_TRACE.stream())
                .anyMatch(name -> original.systemAttribute(name) != null
                        && !stored.system().containsKey(name))) {
            differences.add(ImportDifference.TRACE_CONTEXT);
        }
    }

    private static String typeOf(@Nullable String type) {
        return StringUtils.hasLength(type) ? type : "String";
    }
}
