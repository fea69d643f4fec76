package dev.polyqueue.provisioning;

import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.yaml.Located;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateConverter.BlockedRoute;
import dev.polyqueue.provisioning.TemplateConverter.QueueRoute;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** An API's section of queue files. */
public interface ApiSection {

    /** The key of the section. */
    String key();

    /**
     * Reads the sections and checks everything that can be checked without the database. Mistakes are added to the
     * problems.
     *
     * @param parts the section of each file that has one
     */
    Declarations read(List<Value> parts, ApiSettings apis, AccountMapping accounts, Problems problems);

    /**
     * Writes what an account has now, in all regions, as a section for the default account. Leaves out default values,
     * credentials in endpoints, and references to deleted queues that {@link #read} would refuse.
     *
     * @param account null for the API's default account
     */
    FileEntry write(@Nullable String account, EngineServices engine);

    /**
     * Removes the triggers and subscriptions that the files once declared and no longer do. Runs after all sections
     * have been applied, even if no file has this one.
     */
    default void removeDropped(EngineServices engine, Reconciler reconciler) {}

    /**
     * Finds the {@linkplain Declared#title title} of one of this API's objects other than a consumer group, or empty if
     * it does not exist. The function may remember what it has read.
     */
    Function<DeclarationId, Optional<String>> titleFinder(EngineServices engine);

    /** The declarations for one API in all queue files. */
    interface Declarations {

        /** Whether a queue is declared here, and not as another application's. Only SQS tells. */
        default boolean owns(QueueKey queue) {
            return false;
        }

        /** The same declarations, once all sections are read and it is known which queues they {@link #owns own}. */
        default Declarations withOwnQueues(OwnQueues queues) {
            return this;
        }

        /** Everything that is declared, including triggers, subscriptions and consumer groups. */
        Stream<Declared> objects();

        /** The declared queues that a topic can deliver to, including other applications'. */
        default Stream<QueueKey> subscribableQueues() {
            return Stream.empty();
        }

        /** The queues that the declared subscriptions name. They need not exist. */
        default Stream<QueueReference> subscribedQueues() {
            return Stream.empty();
        }

        /** Checks the declarations against the existing objects and the other sections, without changing anything. */
        void check(FileCheck check);

        /** The visibility timeout that a queue will have; empty unless it is declared here. Only SQS tells. */
        default Optional<Duration> visibilityTimeout(FileCheck check, QueueKey queue) {
            return Optional.empty();
        }

        /** Whether a function is declared here, and so will have an endpoint. Only Lambda tells. */
        default boolean declares(FunctionKey function) {
            return false;
        }

        /**
         * Creates the missing objects, and applies the files' changes to the others. Clients and other servers may
         * change the same objects concurrently.
         *
         * @param problems receives mistakes that show only now. During startup, any of them stops the server
         */
        void apply(EngineServices engine, Reconciler reconciler, Problems problems);
    }

    /**
     * What the files that are applied together say about the queues and functions that they subscribe.
     *
     * @param isDeclared whether any of them {@linkplain Declarations#owns owns} a queue
     * @param checkedRoutes where a template subscribes its own queue, and tells what the queue's policy is
     */
    record OwnQueues(Predicate<QueueKey> isDeclared, Set<QueueRoute> checkedRoutes, Set<BlockedRoute> blockedRoutes) {}

    /** A place where a file names a queue. */
    record QueueReference(Location location, QueueKey queue) {}

    /** An object that a file declares, such as a queue. */
    interface Declared extends Located {

        /** The kind and name for the log, such as {@code SQS queue orders}. */
        String title();

        /** Equal for two declarations of the same object. Unlike the title, it tells accounts and regions apart. */
        DeclarationId id();

        /** The declared values by key, in a form that {@link DeclaredValues#digest} accepts. */
        Map<String, ?> values();

        /** The file that has a key's value. */
        default String fileOf(String key) {
            return location().file();
        }
    }

    /**
     * The services that are needed to check and apply declarations.
     *
     * @param beans provides an API's own services, which do not exist yet when the files are read
     */
    record EngineServices(QueueService queues, TopicService topics, ClockRegistry clocks, BeanFactory beans) {}
}
