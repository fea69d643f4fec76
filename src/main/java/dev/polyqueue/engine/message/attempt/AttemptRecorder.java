package dev.polyqueue.engine.message.attempt;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.attempt.AttemptRepository.Replacement;
import dev.polyqueue.engine.message.attempt.AttemptRepository.Stored;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import dev.polyqueue.engine.message.store.Settlement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.springframework.stereotype.Component;

/**
 * Adds late deletes, late extensions and functions' errors to their attempts, in the writer's transaction. It follows
 * a message into its dead-letter queue. A settlement that succeeds before the time in its receipt costs no statement.
 */
@Component
public class AttemptRecorder {

    /** Each further try means that the message has changed in the moment between two statements. */
    private static final int MAX_TRIES = 20;

    /** Returns a message's new attempts, or nothing to leave them. See {@link Attempts#withLate} for the flag. */
    @FunctionalInterface
    private interface Amendment<T> {
        Optional<Attempts> apply(T reason, Attempts attempts, boolean hasMoved);
    }

    private final AttemptRepository repository;
    private final DeadLetterAddressRepository deadLetters;
    private final MessageGroupRepository messageGroups;

    AttemptRecorder(
            AttemptRepository repository,
            DeadLetterAddressRepository deadLetters,
            MessageGroupRepository messageGroups) {
        this.repository = repository;
        this.deadLetters = deadLetters;
        this.messageGroups = messageGroups;
    }

    /**
     * Has settlements carried out, and records and marks those that are {@linkplain Settled#late late}. Most of them
     * are checked first, because they may delete the row or overwrite its timeout. A consumer that has shortened its
     * timeout is noticed only if it is refused.
     */
    public List<Settled> settle(List<Settlement> settlements, Function<List<Settlement>, List<Settled>> carryOut) {
        List<Settlement> late = recordIfLate(settlements.stream()
                .filter(each -> each.canBeLate() && each.isPastReceipt())
                .toList());
        List<Settled> results = carryOut.apply(settlements);
        late.addAll(recordIfLate(IntStream.range(0, results.size())
                .filter(i -> results.get(i).outcome() != Settled.Outcome.DONE)
                .mapToObj(settlements::get)
                .filter(each -> each.canBeLate() && !each.isPastReceipt())
                .toList()));
        if (late.isEmpty()) {
            return results;
        }
        Set<Settlement> marked = identitySet(late);
        return IntStream.range(0, results.size())
                .mapToObj(i -> results.get(i).withLate(marked.contains(settlements.get(i))))
                .toList();
    }

    private List<Settlement> recordIfLate(List<Settlement> suspects) {
        return amend(
                suspects,
                Settlement::receipt,
                (each, attempts, hasMoved) -> attempts.withLate(each.receipt(), hasMoved, each.deletes(), each.now()));
    }

    /** Records why a function failed to process the messages of these receives. */
    public void recordFailure(List<Receipt> receipts, String error) {
        var unused = amend(
                receipts,
                receipt -> receipt,
                (receipt, attempts, hasMoved) -> attempts.withError(receipt, hasMoved, error));
    }

    /** Returns the reasons that have changed their messages' attempts. */
    private <T> List<T> amend(List<T> reasons, Function<T, Receipt> receipt, Amendment<T> amendment) {
        List<T> recorded = new ArrayList<>();
        List<T> open = reasons;
        for (int tries = 0; tries < MAX_TRIES && !open.isEmpty(); tries++) {
            List<Replacement<T>> replacements = prepare(open, receipt, amendment);
            messageGroups.lock(replacements.stream()
                    .map(Replacement::address)
                    .filter(MessageAddress::isFifo)
                    .map(each -> new MessageGroupKey(each.queueId(), each.consumerGroupId(), each.messageGroup()))
                    .toList());
            Set<T> done = identitySet(repository.replace(replacements));
            recorded.addAll(done);
            open = replacements.stream()
                    .map(Replacement::reason)
                    .filter(reason -> !done.contains(reason))
                    .toList();
        }
        return recorded;
    }

    private <T> List<Replacement<T>> prepare(List<T> reasons, Function<T, Receipt> receipt, Amendment<T> amendment) {
        List<MessageAddress> addresses =
                reasons.stream().map(receipt).map(MessageAddress::of).toList();
        Map<MessageAddress, Stored> inSource = repository.read(addresses);
        Map<MessageAddress, MessageAddress> moves = deadLetters.find(
                addresses.stream().filter(each -> !inSource.containsKey(each)).toList());
        Map<MessageAddress, Stored> inTarget = repository.read(moves.values());
        List<Replacement<T>> replacements = new ArrayList<>();
        for (int i = 0; i < reasons.size(); i++) {
            T reason = reasons.get(i);
            MessageAddress target = moves.get(addresses.get(i));
            Stored stored = target == null ? inSource.get(addresses.get(i)) : inTarget.get(target);
            if (stored != null) {
                amendment
                        .apply(reason, stored.attempts(), target != null)
                        .ifPresent(after -> replacements.add(new Replacement<>(reason, stored, after)));
            }
        }
        return replacements;
    }

    /** Equal requests are still two requests, of which only the first is recorded. */
    private static <T> Set<T> identitySet(List<T> elements) {
        Set<T> set = Collections.newSetFromMap(new IdentityHashMap<>());
        set.addAll(elements);
        return set;
    }
}
