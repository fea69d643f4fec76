package dev.polyqueue.provisioning;

import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.provisioning.ApiSection.Declarations;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one check of files against what exists, for a start, {@code plan}, {@code apply}, {@code validate} and a test's
 * files. {@code validate} has no server, so nothing exists, and a name that no file declares gets a warning.
 */
public final class FileCheck {

    private final List<Declarations> all;
    private final @Nullable EngineServices engine;
    private final FileChanges changes;
    private final Problems problems;
    private final Problems warnings = new Problems();
    private final UndeclaredQueues undeclared;

    private FileCheck(List<Declarations> all, @Nullable EngineServices engine, FileChanges changes) {
        this.all = all;
        this.engine = engine;
        this.changes = changes;
        this.problems = new Problems(changes::isOutdated);
        this.undeclared = new UndeclaredQueues(all);
    }

    /** @param engine null if there is no server */
    static FileCheck run(List<Declarations> all, @Nullable EngineServices engine, FileChanges changes) {
        FileCheck check = new FileCheck(all, engine, changes);
        all.forEach(each -> each.check(check));
        return check;
    }

    /** What stops a start. */
    public Problems problems() {
        return problems;
    }

    /** One line for each name that may be a mistake. */
    List<String> warnings() {
        List<String> subscribed = engine == null
                ? undeclared.misspelled()
                : undeclared.missing(key -> queue(key).isPresent());
        return Stream.concat(warnings.lines().stream(), subscribed.stream()).toList();
    }

    /** Empty if there is no server. */
    public Optional<EngineServices> server() {
        return Optional.ofNullable(engine);
    }

    /** One of the server's beans; empty if there is no server. */
    public <T> Optional<T> service(Class<T> type) {
        return server().map(server -> server.beans().getBean(type));
    }

    public Optional<Queue> queue(QueueKey key) {
        return server().flatMap(server -> server.queues().find(key));
    }

    public Optional<Topic> topic(TopicKey key) {
        return server().flatMap(server -> server.topics().find(key));
    }

    public Edits editsOf(Declared declared) {
        return changes.editsOf(declared);
    }

    /** Whether a needed queue that is neither declared nor found can pass, because there is no server to ask. */
    public boolean assumes(Location location, QueueKey queue) {
        return assumes(
                location,
                "no file declares the queue \"" + queue.name() + "\", so it must already exist"
                        + undeclared.suggestion(queue).orElse(""));
    }

    /** Like {@link #assumes(Location, QueueKey)}, for something else. */
    public boolean assumes(Location location, String warning) {
        if (engine == null) {
            warnings.add(location, warning);
        }
        return engine == null;
    }

    /** What an SQS queue will have; empty if it neither is declared nor exists. */
    public Optional<Duration> visibilityTimeout(QueueKey key) {
        return all.stream()
                .flatMap(each -> each.visibilityTimeout(this, key).stream())
                .findFirst()
                .or(() -> queue(key).map(queue -> queue.settings().visibilityTimeout()));
    }

    /** Whether any section declares a function. */
    public boolean declares(FunctionKey function) {
        return all.stream().anyMatch(each -> each.declares(function));
    }
}
