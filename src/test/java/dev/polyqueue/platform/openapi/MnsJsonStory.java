package dev.polyqueue.platform.openapi;

import java.util.Set;
import java.util.function.UnaryOperator;

/** Provides the queue and the topic as the document's introduction says. */
final class MnsJsonStory extends Story {

    private static final Set<String> SETUP = Set.of("CreateQueue", "SetQueueAttributes", "CreateTopic");

    MnsJsonStory(Caller caller) {
        super(caller);
    }

    @Override
    void prepare(Operation operation) {
        if (operation.id().equals("SendMessage")) {
            Document.of(ApiDocument.MNS).operations().stream()
                    .filter(xml -> SETUP.contains(xml.id()))
                    .forEach(xml -> caller.send(xml, xml.examples().get(0), UnaryOperator.identity()));
        }
    }
}
