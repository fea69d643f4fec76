package dev.polyqueue.provisioning;

import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.yaml.Located;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;

/** An API's section of queue files. */
public interface ApiSection {

    /** The key of the section. */
    String key();

    /**
     * Reads the sections and checks everything that can be checked without the database. Mistakes are added to the
     * problems.
     *
     * @param parts the section of each file that has one
     * @param environment the source of the API's settings
     */
    Declarations read(List<Value> parts, Environment environment, AccountMapping accounts, Problems problems);

    /** The declarations for one API in all queue files. */
    interface Declarations {

        /** Checks the declarations against the existing objects, without changing anything. */
        void check(EngineServices engine, Problems problems);

        /**
         * Creates the missing objects and changes those that differ from their declarations. Never deletes anything.
         * Another server may apply the same file concurrently.
         *
         * @param problems receives mistakes that show only now. During startup, any of them stops the server
         */
        void apply(EngineServices engine, Reconciler reconciler, Problems problems);
    }

    /** An object that a file declares, such as a queue. */
    interface Declared extends Located {

        /** The kind and name for the log, such as {@code SQS queue orders}. */
        String title();

        /** Equal for two declarations of the same object. Unlike the title, it tells accounts and regions apart. */
        Object key();
    }

    /**
     * The services that are needed to check and apply declarations.
     *
     * @param beans provides an API's own services, which do not exist yet when the files are read
     */
    record EngineServices(QueueService queues, TopicService topics, Clocks clocks, BeanFactory beans) {}
}
