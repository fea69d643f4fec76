package dev.polyqueue.api.oci.resource;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The lifecycle state is calculated from the current time (contract section 2.5). */
class LifecycleTest {

    @Test
    void aStoredLifecycleIsReadBackUnchanged() {
        for (Lifecycle lifecycle : new Lifecycle[] {
            new Lifecycle(LifecycleState.UPDATING, "The queue is being purged", 17),
            new Lifecycle(LifecycleState.DELETING, null, 0),
            Lifecycle.IDLE
        }) {
            assertThat(Lifecycle.parse(lifecycle.text())).isEqualTo(lifecycle);
        }
        assertThat(Lifecycle.parse(null)).isEqualTo(Lifecycle.IDLE);
    }

    @Test
    void creatingAndUpdatingLastUntilTheirEndTime() {
        Lifecycle creating = new Lifecycle(LifecycleState.CREATING, null, 10);
        assertThat(creating.state(9, LifecycleState.ACTIVE)).isEqualTo(LifecycleState.CREATING);
        assertThat(creating.acceptsMessages(9)).isFalse();
        assertThat(creating.state(10, LifecycleState.INACTIVE)).isEqualTo(LifecycleState.INACTIVE);
        assertThat(creating.acceptsMessages(10)).isTrue();

        Lifecycle updating = new Lifecycle(LifecycleState.UPDATING, null, 10);
        assertThat(updating.state(9, LifecycleState.ACTIVE)).isEqualTo(LifecycleState.UPDATING);
        assertThat(updating.acceptsMessages(9)).isTrue();
        assertThat(updating.state(10, LifecycleState.ACTIVE)).isEqualTo(LifecycleState.ACTIVE);
    }

    @Test
    void deletingIsFollowedByDeletedAndNeverTakesMessages() {
        Lifecycle deleting = new Lifecycle(LifecycleState.DELETING, null, 10);
        assertThat(deleting.state(9, LifecycleState.ACTIVE)).isEqualTo(LifecycleState.DELETING);
        assertThat(deleting.isDeleted(9)).isFalse();
        assertThat(deleting.state(10, LifecycleState.ACTIVE)).isEqualTo(LifecycleState.DELETED);
        assertThat(deleting.isDeleted(10)).isTrue();
        assertThat(deleting.acceptsMessages(9)).isFalse();
        assertThat(deleting.acceptsMessages(10)).isFalse();
    }
}
