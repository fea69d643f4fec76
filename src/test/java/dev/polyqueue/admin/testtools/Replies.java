package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import java.util.List;

/** Reads the responses of checks. */
final class Replies {

    private Replies() {}

    /** A field of each event of a check that must have passed; empty where it is absent. */
    static List<String> values(Reply reply, String field) {
        assertThat(reply.status()).as("%s", reply).isEqualTo(200);
        return reply.at("/events")
                .valueStream()
                .map(event -> event.path(field).asString(""))
                .toList();
    }

    /** The text of a check that must have failed with a status and a code. */
    static String failure(Reply reply, int status, String code) {
        assertThat(reply.status() + " " + reply.at("/code").asString(""))
                .as("%s", reply)
                .isEqualTo(status + " " + code);
        String text = reply.at("/detail").stringValue();
        assertThat(text.lines()).doesNotHaveDuplicates();
        return text;
    }
}
