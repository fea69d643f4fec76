package dev.polyqueue.provisioning;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.core.env.Environment;

/** Turns the templates that a team deploys into queue files. */
public interface TemplateConverter {

    /**
     * Converts all templates among the files into one queue file, for the account that replaces the default one, and
     * returns the other files as they are. Mistakes are added to the problems.
     *
     * @param parameters a test's values for the template's parameters, which override those in the settings
     */
    List<Converted> convert(
            List<Value> files,
            Map<String, String> parameters,
            Environment environment,
            AccountMapping accounts,
            Problems problems);

    /** Returns a converter that uses no parameters from the settings, and refuses a template that would take one. */
    TemplateConverter withoutServerValues();

    /** A subscription, identified by where it is declared, and the name of its queue or dead-letter queue. */
    record QueueRoute(Location subscription, String queue) {}

    /** A subscription's queue, dead-letter queue or function that its topic certainly could not reach on AWS. */
    record BlockedRoute(Location subscription, String topic, TemplateResource.Kind kind, String name) {}

    /**
     * A queue file, and what else the template had to say.
     *
     * @param checkedRoutes those whose queue has a known policy, or is known to have none
     * @param summary one line that says what was loaded and what was skipped; empty if the file was no template
     * @param warnings one line each, starting with the location
     */
    record Converted(
            Value queueFile,
            List<TemplateResource> resources,
            Set<QueueRoute> checkedRoutes,
            Set<BlockedRoute> blockedRoutes,
            String summary,
            List<String> warnings) {

        public static Converted unchanged(Value queueFile) {
            return new Converted(queueFile, List.of(), Set.of(), Set.of(), "", List.of());
        }

        public boolean isTemplate() {
            return !summary.isEmpty();
        }
    }
}
