package dev.polyqueue.api.oci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.Lifecycle.State;
import org.junit.jupiter.api.Test;

/** The lifecycle state is calculated from the current time (contract section 2.5). */
class LifecycleStatesTest {

    @Test
    void aStoredLifecycleIsReadBackUnchanged() {
        for (Lifecycle lifecycle : new Lifecycle[] {
            new Lifecycle(State.UPDATING, "The queue is being purged", 17),
            new Lifecycle(State.DELETING, null, 0),
            Lifecycle.IDLE
        }) {
            assertThat(Lifecycle.parse(lifecycle.text())).isEqualTo(lifecycle);
        }
        assertThat(Lifecycle.parse(null)).isEqualTo(Lifecycle.IDLE);
    }

    @Test
    void creatingAndUpdatingLastUntilTheirEndTime() {
        Lifecycle creating = new Lifecycle(State.CREATING, null, 10);
        assertThat(creating.state(9, State.ACTIVE)).isEqualTo(State.CREATING);
        assertThat(creating.acceptsMessages(9)).isFalse();
        assertThat(creating.state(10, State.INACTIVE)).isEqualTo(State.INACTIVE);
        assertThat(creating.acceptsMessages(10)).isTrue();

        Lifecycle updating = new Lifecycle(State.UPDATING, null, 10);
        assertThat(updating.state(9, State.ACTIVE)).isEqualTo(State.UPDATING);
        assertThat(updating.acceptsMessages(9)).isTrue();
        assertThat(updating.state(10, State.ACTIVE)).isEqualTo(State.ACTIVE);
    }

    @Test
    void deletingIsFollowedByDeletedAndNeverTakesMessages() {
        Lifecycle deleting = new Lifecycle(State.DELETING, null, 10);
        assertThat(deleting.state(9, State.ACTIVE)).isEqualTo(State.DELETING);
        assertThat(deleting.isDeleted(9)).isFalse();
        assertThat(deleting.state(10, State.ACTIVE)).isEqualTo(State.DELETED);
        assertThat(deleting.isDeleted(10)).isTrue();
        assertThat(deleting.acceptsMessages(9)).isFalse();
        assertThat(deleting.acceptsMessages(10)).isFalse();
    }
}
