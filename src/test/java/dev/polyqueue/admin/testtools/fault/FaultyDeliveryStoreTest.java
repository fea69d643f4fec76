package dev.polyqueue.admin.testtools.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.DeliveryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A claim that waits for its turn while a test injects a fault. */
class FaultyDeliveryStoreTest {

    private final DeliveryStore store = mock();
    private final FaultRegistry faults = mock();
    private final DuplicateStore duplicates = mock();
    private final ClaimRequest request = mock();
    private final Delivery duplicate = mock();
    private final CompletableFuture<Void> turn = new CompletableFuture<>();
    private final List<ClaimResult> reported = new ArrayList<>();
    private CompletableFuture<ClaimResult> claim;

    @BeforeEach
    void queueAClaim() {
        when(duplicates.isEmpty()).thenReturn(true);
        when(duplicates.take(request)).thenReturn(List.of(duplicate));
        when(request.limits()).thenReturn(new int[] {1});
        when(store.claim(any(), any(), any(), any()))
                .thenAnswer(call -> turn.thenApply(_ -> {
                    ClaimResult result = ClaimResult.empty(
                            call.<Supplier<ClaimRequest>>getArgument(2).get());
                    call.<Consumer<ClaimResult>>getArgument(3).accept(result);
                    return result;
                }));
        claim = new FaultyDeliveryStore(store, faults, duplicates, mock(), mock())
                .claim(mock(), mock(), () -> request, reported::add);
    }

    @Test
    void meetsTheFault() {
        when(faults.mayHitMessages()).thenReturn(true);

        turn.complete(null);

        assertThat(claim.join().deliveriesByReceiver()).containsExactly(List.of(duplicate));
        assertThat(reported).containsExactly(claim.join());
    }

    @Test
    void staysAsItIsWithoutAFault() {
        turn.complete(null);

        assertThat(claim.join().deliveriesByReceiver()).containsExactly(List.of());
        assertThat(reported).containsExactly(claim.join());
        verify(duplicates, never()).take(any());
    }
}
