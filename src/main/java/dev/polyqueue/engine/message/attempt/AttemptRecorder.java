package dev.polyqueue.engine.message.attempt;

import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.attempt.AttemptRepository.Replacement;
import dev.polyqueue.engine.message.attempt.AttemptRepository.Stored;
import dev.polyqueue.engine.message.store.Settlement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.springframework.stereotype.Component;

/**
 * Adds late deletes, late extensions and functions' errors to their attempts, in the writer's transaction, which must
 * have locked their message groups. A settlement that succeeds before the time in its receipt costs no statement.
 */
@Component
public class AttemptRecorder {

    /** Each further try means that the message has changed in the moment between two statements. */
    private static final int MAX_TRIES = 20;

    private final AttemptRepository repository;
    private final DeadLetterAddressRepository deadLetters;

    AttemptRecorder(AttemptRepository repository, DeadLetterAddressRepository deadLetters) {
        this.repository = repository;
        this.deadLetters = deadLetters;
    }

    /**
     * Has settlements carried out, and records and marks those that are {@linkplain Settled#late late}. Most of them
     * are checked first, because they may delete the row or overwrite its timeout. A consumer that has shortened its
     * timeout is noticed only if it is refused. Dead letters are left to {@link #amend}.
     */
    public List<Settled> settle(List<Settlement> settlements, Function<List<Settlement>, List<Settled>> carryOut) {
        BitSet late = recordIfLate(settlements, i -> settlements.get(i).isPastReceipt());
        List<Settled> results = carryOut.apply(settlements);
        late.or(recordIfLate(
                settlements,
                i -> !settlements.get(i).isPastReceipt() && results.get(i).outcome() != Settled.Outcome.DONE));
        return late.isEmpty()
                ? results
                : IntStream.range(0, results.size())
                        .mapToObj(i -> results.get(i).withLate(late.get(i)))
                        .toList();
    }

    /** Returns the indexes of the late ones. */
    private BitSet recordIfLate(List<Settlement> settlements, IntPredicate isSuspect) {
        int[] suspects = IntStream.range(0, settlements.size())
                .filter(i -> settlements.get(i).canBeLate() && isSuspect.test(i))
                .toArray();
        Written written = write(IntStream.of(suspects)
                .mapToObj(i -> Amendment.ifLate(settlements.get(i)))
                .toList());
        BitSet late = new BitSet();
        written.recorded.stream().forEach(i -> late.set(suspects[i]));
        return late;
    }

    /**
     * Records amendments, and returns their results in the same order. Those whose messages have become dead letters
     * are only forwarded, because a job must not wait for another queue's locks.
     */
    public List<Amendment.Result> amend(List<Amendment> amendments) {
        Written written = write(amendments);
        Map<MessageAddress, MessageAddress> moves = deadLetters.find(written.missing.stream()
                .mapToObj(amendments::get)
                .filter(each -> !each.hasMoved())
                .map(Amendment::address)
                .toList());
        return IntStream.range(0, amendments.size())
                .mapToObj(i -> {
                    Amendment each = amendments.get(i);
                    MessageAddress target =
                            written.missing.get(i) && !each.hasMoved() ? moves.get(each.address()) : null;
                    return new Amendment.Result(
                            written.recorded.get(i),
                            target == null ? null : new Amendment(target, true, each.change()));
                })
                .toList();
    }

    /** The indexes of the amendments that have changed their messages, and of those that found none. */
    private record Written(BitSet recorded, BitSet missing) {}

    private Written write(List<Amendment> amendments) {
        Written written = new Written(new BitSet(), new BitSet());
        List<Integer> open = IntStream.range(0, amendments.size()).boxed().toList();
        for (int tries = 0; tries < MAX_TRIES && !open.isEmpty(); tries++) {
            Map<MessageAddress, Stored> found = repository.read(
                    open.stream().map(i -> amendments.get(i).address()).toList());
            List<Replacement<Integer>> replacements = new ArrayList<>();
            for (int i : open) {
                Amendment each = amendments.get(i);
                Stored stored = found.get(each.address());
                if (stored == null) {
                    written.missing.set(i);
                } else {
                    each.change()
                            .apply(stored.attempts(), each.hasMoved())
                            .ifPresent(after -> replacements.add(new Replacement<>(i, stored, after)));
                }
            }
            repository.replace(replacements).forEach(written.recorded::set);
            open = replacements.stream()
                    .map(Replacement::reason)
                    .filter(i -> !written.recorded.get(i))
                    .toList();
        }
        return written;
    }
}
