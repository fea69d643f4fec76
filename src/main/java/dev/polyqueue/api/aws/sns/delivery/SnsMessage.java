package dev.polyqueue.api.aws.sns.delivery;

import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.filter.FilterInput;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.topic.Publication;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** A view of a published message in the form that the engine stores (contract section 4.1). Thread-safe. */
public final class SnsMessage {

    // names of the system attributes of the draft
    public static final String SUBJECT = "Subject";
    /** Present if the body has a text for each protocol. */
    public static final String STRUCTURE = "MessageStructure";

    public static final String MESSAGE_GROUP_ID = "MessageGroupId";
    /** Present in every message of a FIFO topic. */
    public static final String DEDUPLICATION_ID = "MessageDeduplicationId";

    public static final String TRACE_HEADER = "AWSTraceHeader";

    private static final String DEFAULT = "default";

    private final Publication.Draft draft;
    private final Map<String, String> textsByProtocol;
    private final Map<String, FilterInput> filterInputs = new ConcurrentHashMap<>(2);

    /** @throws AwsException if {@code MessageStructure} is set but the body is not a valid structure */
    public SnsMessage(Publication.Draft draft) {
        this.draft = draft;
        this.textsByProtocol = system(STRUCTURE) == null ? Map.of() : parseStructure(body());
    }

    /** The bytes that attributes add to the size of a message, in SNS as in SQS. */
    public static long sizeOf(List<Attribute> attributes) {
        long size = 0;
        for (Attribute attribute : attributes) {
            size += utf8(attribute.name()).length + utf8(attribute.type()).length + attribute.value().length;
        }
        return size;
    }

    private static Map<String, String> parseStructure(String json) {
        Map<String, String> texts;
        try {
            texts = Json.readStrings(
                    json,
                    name -> name.equals(DEFAULT)
                            || SubscriptionProtocol.named(name).isPresent());
        } catch (JacksonException _) {
            throw SnsError.STRUCTURE_NOT_JSON.exception();
        }
        // a JSON escape can produce a lone surrogate, which UTF-8 cannot encode
        texts.replaceAll((_, text) -> new String(utf8(text), StandardCharsets.UTF_8));
        if (!texts.containsKey(DEFAULT)) {
            throw SnsError.STRUCTURE_WITHOUT_DEFAULT.exception();
        }
        return texts;
    }

    public Publication.Draft draft() {
        return draft;
    }

    /** A system attribute, or null. */
    public @Nullable String system(String name) {
        return draft.attributes().system().get(name);
    }

    /** The message text for subscriptions with the given protocol. */
    public String text(SubscriptionProtocol protocol) {
        return textsByProtocol.isEmpty() ? body() : Objects.requireNonNull(textsByProtocol.get(variant(protocol)));
    }

    /** Like {@link #text}, in UTF-8. Without a structure, this is the draft's own array, not a copy. */
    byte[] bytes(SubscriptionProtocol protocol) {
        return textsByProtocol.isEmpty() ? draft.body() : utf8(text(protocol));
    }

    /** The name of the structure member that a protocol gets: its own, or {@code default}. */
    String variant(SubscriptionProtocol protocol) {
        return textsByProtocol.containsKey(protocol.wireName()) ? protocol.wireName() : DEFAULT;
    }

    FilterInput filterInput(SubscriptionProtocol protocol) {
        FilterInput known = filterInputs.get(variant(protocol));
        return known != null
                ? known
                : filterInputs.computeIfAbsent(
                        variant(protocol),
                        _ -> new FilterInput(
                                text(protocol),
                                draft.attributes().user().stream()
                                        .map(each -> new FilterInput.Attribute(
                                                each.name(), each.type(), each.binary() ? null : each.text()))
                                        .toList()));
    }

    private String body() {
        return new String(draft.body(), StandardCharsets.UTF_8);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
