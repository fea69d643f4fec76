package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Turns the messages of one import into those that the queue accepts, and notes what they lose. The names and the delay
 * of a handwritten message stay as they are.
 */
final class ImportConverter {

    /** @param leftOut the fields that the queue does not support */
    record Converted(OutgoingMessage message, Set<Field> leftOut, Set<ImportDifference> differences) {}

    private final Queue queue;
    private final ImportOptions options;
    private final ApiRegistry apis;
    private final QueueAdminAdapter target;
    private final Set<Field> supported;
    private final MessageSender sender;
    private final MessageFitter fitter;

    ImportConverter(Queue queue, ImportOptions options, ApiRegistry apis, MessageSender sender) {
        this.queue = queue;
        this.options = options;
        this.apis = apis;
        this.target = apis.of(queue);
        this.supported = target.messageFields(queue);
        this.sender = sender;
        this.fitter = new MessageFitter(this::isAccepted, queue.isFifo());
    }

    /** @throws InvalidRequestException if only the user can say how to send the message. Its code names the option */
    void checkOptions(FileMessage read) {
        if (queue.isFifo()
                && Stream.of(read.message().messageGroup(), read.message().channel(), options.messageGroup())
                        .allMatch(Objects::isNull)) {
            throw InvalidRequestException.refused(
                    400,
                    "MessageGroupNeeded",
                    read.place() + " has no " + (queue.hasFifoChannels() ? "channel" : "message group")
                            + ", which a FIFO queue needs.");
        }
        if (changesEncoding(source(read)) && options.convertBodies() == null) {
            throw InvalidRequestException.refused(
                    400,
                    "ConvertBodiesNeeded",
                    (target.hasBase64Bodies()
                                    ? "Choose whether to encode the bodies in Base64 on their way into MNS."
                                    : "Choose whether to decode the bodies from Base64 on their way out of MNS.")
                            + " Its SDKs for Java, Python and PHP use Base64, and those for Node and Go do not.");
        }
    }

    /** @throws InvalidRequestException if the queue does not accept the message */
    Converted convert(FileMessage read) {
        OutgoingMessage original = read.message();
        String group = supported.contains(Field.CHANNEL) ? original.channel() : original.messageGroup();
        String otherGroup = supported.contains(Field.CHANNEL) ? original.messageGroup() : original.channel();
        if (group != null || otherGroup == null) {
            return convert(read, group != null ? group : options.messageGroup());
        }
        if (queue.isFifo()) {
            return convert(read, otherGroup);
        }
        // A standard queue works without the group, whose name the other API may not allow
        try {
            return convert(read, read.api() != null ? otherGroup : null);
        } catch (InvalidRequestException _) {
            return convert(read, null);
        }
    }

    /** @param group the message group or channel, whichever the queue has */
    private Converted convert(FileMessage read, @Nullable String group) {
        OutgoingMessage original = read.message();
        QueueAdminAdapter source = source(read);
        Set<ImportDifference> differences = EnumSet.noneOf(ImportDifference.class);
        OutgoingMessage message = new OutgoingMessage(
                        body(original.body(), source, differences),
                        original.attributes(),
                        source == null ? original.delay() : delay(original.delay(), differences),
                        original.priority(),
                        group,
                        group,
                        deduplicationId(read),
                        original.systemAttributes())
                .only(supported);
        NewMessage stored;
        try {
            stored = sender.check(queue, message);
        } catch (InvalidRequestException refused) {
            if (source == null && read.id() == null) {
                throw refused;
            }
            message = fitter.fit(message, differences);
            stored = sender.check(queue, message);
        }
        if (options.group() == null && sender.isSkippedByAllGroups(queue, stored)) {
            throw new InvalidRequestException("The message matches no enabled consumer group's filter, so it would be"
                    + " dropped. Import it into one group");
        }
        compare(original, stored.attributes(), differences);
        if (read.wasReceived()) {
            differences.add(ImportDifference.RECEIVE_COUNT);
        }
        if (read.isDeadLetter()) {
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

    /** A dead letter's source may still remember its deduplication ID, so it gets its message ID, as in SQS. */
    private @Nullable String deduplicationId(FileMessage read) {
        String given = read.message().deduplicationId();
        boolean takesId = given == null ? read.api() != null || options.messageGroup() != null : read.isDeadLetter();
        return takesId && read.id() != null ? read.id() : given;
    }

    private boolean isAccepted(OutgoingMessage message) {
        try {
            sender.check(queue, message.only(supported));
            return true;
        } catch (InvalidRequestException _) {
            return false;
        }
    }

    private @Nullable QueueAdminAdapter source(FileMessage read) {
        return read.api() == null
                ? null
                : apis.all().stream()
                        .filter(api -> api.api().name().equals(read.api()))
                        .findFirst()
                        .orElseThrow(() -> read.place().notAMessage("api must be SQS, OCI or MNS, not " + read.api()));
    }

    /** @param source null for a handwritten message, whose body is plain text */
    private boolean changesEncoding(@Nullable QueueAdminAdapter source) {
        return (source != null && source.hasBase64Bodies()) != target.hasBase64Bodies();
    }

    /** Gives the body the form in which the target's SDKs read what the source's SDKs sent. */
    private @Nullable String body(
            @Nullable String body, @Nullable QueueAdminAdapter source, Set<ImportDifference> differences) {
        if (body == null || !changesEncoding(source) || !Boolean.TRUE.equals(options.convertBodies())) {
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
