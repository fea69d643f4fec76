package dev.polyqueue.api.oci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.polyqueue.security.keys.Rights;
import dev.polyqueue.api.oci.Changes.Precondition;
import dev.polyqueue.api.oci.Lifecycle.State;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The conditions under which a resource may be changed (contract sections 2.5 and 5.4). */
class PreconditionTest {

    private record Resource(State state) implements OciResource {

        @Override
        public String id() {
            return "q";
        }

        @Override
        public Map<String, String> attributes() {
            return Map.of();
        }

        @Override
        public long createdAt() {
            return 0;
        }

        @Override
        public State state(long now) {
            return state;
        }

        @Override
        public String etag(long now) {
            return "tag";
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tag", "\"tag\"", "*", "\"*\"", "", " tag "})
    void ifMatchAcceptsTheCurrentEtagWithOrWithoutQuotesAndAnAsterisk(String header) {
        assertThatCode(() -> condition(header).check(new Resource(State.ACTIVE), 0))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"other", "\"other\"", "TAG", "tag,other", "\"", "\"\""})
    void ifMatchWithAnotherEtagIsRefused(String header) {
        assertThat(refusal(condition(header), State.INACTIVE))
                .extracting(OciException::status, OciException::code)
                .containsExactly(412, "NoEtagMatch");
    }

    @ParameterizedTest
    @EnumSource(
            value = State.class,
            names = {"ACTIVE", "INACTIVE"},
            mode = EnumSource.Mode.EXCLUDE)
    void changesOfABusyResourceAreRefusedWhateverTheEtag(State state) {
        for (Precondition condition : List.of(Precondition.NOT_BUSY, condition("tag"), condition("other"))) {
            assertThat(refusal(condition, state))
                    .extracting(OciException::status, OciException::code)
                    .containsExactly(409, "IncorrectState");
        }
    }

    @Test
    void changesWithoutIfMatchAreAccepted() {
        Precondition condition = Precondition.of(call(Map.of()));
        assertThatCode(() -> condition.check(new Resource(State.ACTIVE), 0)).doesNotThrowAnyException();
    }

    private static OciException refusal(Precondition condition, State state) {
        return catchThrowableOfType(OciException.class, () -> condition.check(new Resource(state), 0));
    }

    private static Precondition condition(String header) {
        return Precondition.of(call(Map.of("if-match", header)));
    }

    private static Call call(Map<String, String> headers) {
        return new Call(List.of(), Map.of(), headers::get, new byte[0], "http://host", () -> true, Rights.ALL);
    }
}
