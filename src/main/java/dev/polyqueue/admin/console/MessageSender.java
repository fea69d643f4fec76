package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.InputErrors;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Attribute;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SendRequest;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.http.JsonBody;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

/** Sends messages by the rules of the queue's API, as its clients do. */
@Component
@ConditionalOnConsole
final class MessageSender {

    /** Unlike that of Spring, it refuses unknown fields: a message with a typo would lack something. */
    private static final JsonMapper JSON = JsonMapper.builder(JsonBody.factory())
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private final QueueService queues;
    private final MessageService messages;
    private final ApiNames apis;

    MessageSender(QueueService queues, MessageService messages, ApiNames apis) {
        this.queues = queues;
        this.messages = messages;
        this.apis = apis;
    }

    /**
     * What became of a message that was valid.
     *
     * @param id as its API shows it; that of the original if it is a duplicate
     * @param key selects it in requests; absent if it is not in this queue
     * @param stored whether it is in a queue now
     * @param problem why it was not stored; absent if it was
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Sent(
            String id,
            @Nullable String key,
            boolean stored,
            @Nullable String problem) {}

    /** @throws InvalidRequestException if the fields are not those of a message */
    static OutgoingMessage read(Map<String, Object> fields) {
        return read(() -> JSON.convertValue(fields, OutgoingMessage.class));
    }

    /** @throws InvalidRequestException if the text is not a message in JSON */
    static OutgoingMessage read(String json) {
        return read(() -> JSON.readValue(json, OutgoingMessage.class));
    }

    private static OutgoingMessage read(Supplier<OutgoingMessage> reader) {
        try {
            return reader.get();
        } catch (UnrecognizedPropertyException unknown) {
            throw new InvalidRequestException("There is no field " + unknown.getPropertyName() + ". The fields are "
                    + unknown.getKnownPropertyIds());
        } catch (StreamReadException | StreamConstraintsException notJson) {
            throw new InvalidRequestException("The line is not valid JSON: " + JsonBody.syntaxError(notJson));
        } catch (JacksonException invalid) {
            throw new InvalidRequestException(InputErrors.ofJson("message", invalid));
        }
    }

    /**
     * Sends messages in the given order, all or none.
     *
     * @throws InvalidRequestException if one is not valid. The text is that of the queue's API
     */
    CompletableFuture<List<Sent>> send(QueueKey key, List<OutgoingMessage> outgoing) {
        return messages.onCurrentQueue(() -> {
            Queue queue = queues.find(key).orElseThrow(QueueNotFoundException::new);
            outgoing.forEach(message -> check(queue, message));
            List<SendRequest> requests = apis.of(queue).requests(queue, outgoing);
            return messages.send(requests).thenApply(sent -> {
                List<Sent> results = new ArrayList<>();
                SendRequest first = requests.get(0); // what other queues got is not reported
                for (int i = 0; i < outgoing.size(); i++) {
                    results.add(result(queue, first.queue(), first.messages().get(i), sent.get(i)));
                }
                return results;
            });
        });
    }

    /** @throws InvalidRequestException if the API does not accept the message */
    void check(Queue queue, OutgoingMessage message) {
        QueueAdminAdapter api = apis.of(queue);
        Set<Field> unknown = message.fields();
        unknown.removeAll(api.messageFields(queue));
        if (!unknown.isEmpty()) {
            throw new InvalidRequestException(
                    "Messages of this queue have no " + name(unknown.iterator().next())
                            + ". Besides body and attributes, they can have "
                            + String.join(
                                    " and ",
                                    api.messageFields(queue).stream()
                                            .map(MessageSender::name)
                                            .toList()));
        }
        Set<@Nullable String> names = new HashSet<>();
        for (Attribute attribute : message.attributes()) {
            if (!names.add(attribute.name())) {
                throw new InvalidRequestException("There are two attributes " + attribute.name() + ". Remove one");
            }
        }
        api.newMessage(queue, message);
    }

    private static String name(Field field) {
        return field.name().toLowerCase(Locale.ROOT).replace('_', ' ').replace(" id", " ID");
    }

    private Sent result(Queue queue, Queue end, NewMessage message, SentMessage sent) {
        String id = apis.messageId(queue, sent.id());
        if (sent.duplicate()) {
            return new Sent(
                    id,
                    null,
                    false,
                    "A message with the same deduplication ID was sent less than five minutes ago, so this one counts as"
                            + " its duplicate. Use another ID");
        }
        if (sent.dropped()) {
            return new Sent(id, null, false, "No consumer group has a filter that selects this message");
        }
        return new Sent(
                id, queue.id() == end.id() ? MessageView.key(MessagePosition.of(message, sent)) : null, true, null);
    }
}
