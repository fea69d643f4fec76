package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a resource contributes to a queue, topic or function in the queue file. */
sealed interface Part {

    /** @param name the physical name */
    record Key(Kind kind, String name) {}

    Key key();

    Resource source();

    record Declared(Key key, Resource source, Value settings) implements Part {
        TemplateResource toResource() {
            return new TemplateResource(key.kind(), source.template().stack(), source.id(), key.name());
        }
    }

    /** Is created with these settings and this warning, if any, unless it is declared. */
    record Needed(Key key, Resource source, Value settings, String warning) implements Part {}

    /** A topic's subscription, or a function's trigger. */
    record Child(Key key, Resource source, Value entry) implements Part {}

    /** Says that a function reads this queue, which has that ARN or stands in for it. */
    record Consumed(Key key, Resource source, Arn arn, int timeoutSeconds) implements Part {}

    /** @param document null if it was skipped */
    record Policy(Key key, Resource source, @Nullable Value document) implements Part {}

    static <T extends Part> Stream<T> only(Class<T> type, List<Part> parts) {
        return parts.stream().filter(type::isInstance).map(type::cast);
    }
}
