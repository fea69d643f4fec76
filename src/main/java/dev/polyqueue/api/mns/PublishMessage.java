package dev.polyqueue.api.mns;

import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Publisher;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.TopicService;
import java.util.concurrent.CompletableFuture;

/** Publishes a message to a topic as cached by this node (contract section 4.3). */
final class PublishMessage {

    private final TopicService topics;
    private final Publisher publisher;

    PublishMessage(TopicService topics, Publisher publisher) {
        this.topics = topics;
        this.publisher = publisher;
    }

    CompletableFuture<MnsResponse> run(Call call) {
        Topic topic = topics.known(call.topicKey()).orElseThrow(MnsErrors::noTopic);
        Publication.Draft draft = MessageContent.read(call.xml("Message"), topic, call.baseUrl());
        return publisher
                .publish(topic, draft)
                .thenApply(published -> MnsResponse.of(
                        201,
                        MessageContent.sent(
                                new XmlWriter("Message"), published.id(), draft.body(), draft.attributes(), null)));
    }
}
