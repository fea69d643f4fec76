package dev.polyqueue.admin.testtools.history;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.EventSource.ToPhone;
import dev.polyqueue.admin.testtools.history.LoggedEvent.LoggedMessage;
import dev.polyqueue.api.aws.sns.SubscriptionArn;
import dev.polyqueue.api.aws.sns.delivery.SnsMessage;
import dev.polyqueue.api.aws.sns.publish.SmsOutbox;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.Publication;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Keeps text messages as {@code pushed} events in the {@link History}. */
@Component
@ConditionalOnTestTools
final class SmsRecorder implements SmsOutbox {

    private static final long MAX_LISTED_BYTES = 4 << 20;

    /** The estimated size of a listed message without its text and attributes. */
    private static final int ENTRY_BYTES = 512;

    private static final int MAX_CLEARED = 10_000;

    private final History history;
    private final ClockRegistry clocks;

    /** The number of the latest cleared event, for each phone number. */
    private final Cache<Selection, Long> cleared = Caffeine.newBuilder()
            .maximumSize(MAX_CLEARED)
            .executor(Runnable::run)
            .build();

    SmsRecorder(History history, ClockRegistry clocks) {
        this.history = history;
        this.clocks = clocks;
    }

    @Override
    public void add(String account, String region, Sms sms) {
        Publication.Draft draft = sms.message().draft();
        LoggedMessage message = new LoggedMessage(sms.id(), 0, 0, "", draft.body(), draft.attributes());
        ToPhone source = new ToPhone(account, region, sms.phoneNumber());
        history.add(
                account,
                List.of(new LoggedEvent(
                        EventType.PUSHED,
                        clocks.now(account),
                        source,
                        message,
                        0,
                        0,
                        "Polyqueue does not deliver over the sms protocol")));
    }

    @Override
    public List<Sms> list(Selection selection) {
        return latest(events(selection));
    }

    @Override
    public void clear(Selection selection) {
        events(selection).forEach(event -> cleared.asMap().merge(keyOf(event), event.number(), Math::max));
    }

    private List<MessageEvent> events(Selection selection) {
        String wanted = selection.phoneNumber();
        return history.sinceReset(Set.of(selection.account())).stream()
                .filter(event -> event.pushedBy() == SubscriptionProtocol.SMS
                        && event.source().region().equals(selection.region()))
                .filter(event -> wanted == null || event.source().hasEndpoint(wanted))
                .filter(event -> event.number() > cleared.asMap().getOrDefault(keyOf(event), 0L))
                .toList();
    }

    private static Selection keyOf(MessageEvent event) {
        EventSource source = event.source();
        return new Selection(
                source.account(), source.region(), source.endpoints().getFirst());
    }

    private static List<Sms> latest(List<MessageEvent> events) {
        List<Sms> messages = new ArrayList<>();
        long bytes = 0;
        for (int i = events.size() - 1; i >= 0 && bytes < MAX_LISTED_BYTES; i--) {
            EventSource source = events.get(i).source();
            TracedMessage message = events.get(i).message();
            byte[] body = message.body();
            if (body != null) {
                SubscriptionArn subscription = source instanceof InTopic in
                        ? SubscriptionArn.of(
                                in.topic().key(), in.subscriptions().getFirst().name())
                        : null;
                messages.add(new Sms(
                        message.id(),
                        source.endpoints().getFirst(),
                        subscription,
                        new SnsMessage(new Publication.Draft(body, message.attributes(), null, ""))));
                bytes += ENTRY_BYTES
                        + body.length
                        + SnsMessage.sizeOf(message.attributes().user());
            }
        }
        return messages.reversed();
    }
}
