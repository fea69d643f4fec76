package dev.polyqueue.api.aws.sqs.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.aws.TagRules;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.testing.PlainQueue;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TagsTest {

    @Test
    void addedTagsMustBeValid() {
        Map<String, String> stored = Map.of("old", "a");

        assertThat(add(stored, Map.of("new", "a"))).containsOnlyKeys("old", "new");
        assertThatThrownBy(() -> add(stored, Map.of("new", "two\nlines"))).hasMessageContaining("may only contain");
    }

    @Test
    void storedTagsCountTowardTheLimit() {
        Map<String, String> full =
                IntStream.range(0, TagRules.MAX_TAGS).boxed().collect(Collectors.toMap(i -> "k" + i, i -> ""));

        assertThat(add(full, Map.of("k0", "a"))).containsEntry("k0", "a");
        assertThatThrownBy(() -> add(full, Map.of("new", "a"))).hasMessageContaining("Too many tags");
    }

    private static Map<String, String> add(Map<String, String> stored, Map<String, String> added) {
        QueueKey key = new QueueKey(Provider.AWS, "123456789012", "us-east-1", "orders");
        return Tags.added(key, new QueueDefinition(PlainQueue.SETTINGS, Map.of(), stored), added)
                .tags();
    }
}
