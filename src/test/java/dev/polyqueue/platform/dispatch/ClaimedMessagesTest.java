package dev.polyqueue.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.dispatch.ClaimedMessages.Outcome;
import dev.polyqueue.platform.http.TestExchange;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No request can make the rendering fail. {@code UnsentResponseIT} has the other cases. */
class ClaimedMessagesTest {

    @Test
    void aResultThatCannotBeRenderedIsReleasedButCounts() {
        TestExchange exchange = new TestExchange("GET", "/", 80);
        List<Boolean> unsent = new ArrayList<>();
        var messages = new ClaimedMessages(exchange.request().exchange(), new CallNotes(), 1, unsent::add);

        messages.settle(Outcome.WITHHELD);
        exchange.close();

        assertThat(unsent).containsExactly(false);
    }
}
