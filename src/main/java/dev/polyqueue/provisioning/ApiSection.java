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
     * Reads the sections and checks everything that can be checked without the database. Mistakes are added to the problems.
     *
     * @param parts the section of each file that has one
     * @param environment the source of the API's settings
     */
    Declarations read(List<Value> parts, Environment environment, AccountMapping accounts, Problems problems);

    /** The declarations for one API in all queue files. */
    interface Declarations {

        /** Checks the declarations against what exists on the server, without changing anything. */
        void check(EngineServices engine, Problems problems);

        /**
         * Creates what is missing and changes what differs from its declaration. Leaves everything else as it is and deletes
         * nothing. Another node may do the same at the same time.
         *
         * @param problems receives mistakes that are only found now; at the start of the server, any of them prevents it
         */
        void apply(EngineServices engine, Report report, Problems problems);
    }

    /** An object that a file declares, such as a queue. */
    interface Declared extends Located {

        /** The kind and name for people, such as {@code SQS queue orders}. */
        String title();

        /** Equal for two declarations of the same object. Unlike the title, it tells accounts and regions apart. */
        Object key();
    }

    /**
     * What APIs need to check and apply declarations.
     *
     * @param beans provides an API's own services, which do not exist yet when the files are read
     */
    record EngineServices(QueueService queues, TopicService topics, Clocks clocks, BeanFactory beans) {}
}
