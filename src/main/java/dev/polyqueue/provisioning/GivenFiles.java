package dev.polyqueue.provisioning;

import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The queue files that a server has been given.
 *
 * @param names the files and {@code cdk.out} directories that exist, as the user gave them
 * @param missing the names of the optional ones that don't
 */
record GivenFiles(List<String> names, List<String> missing, List<Value> contents) {

    static final GivenFiles NONE = new GivenFiles(List.of(), List.of(), List.of());

    /** @param converted the queues converted from ElasticMQ's configuration, by the name of their source */
    static GivenFiles read(List<QueueFile> files, Map<String, Value> converted, Problems problems) {
        List<String> names = new ArrayList<>(converted.keySet());
        List<String> missing = new ArrayList<>();
        List<Value> contents = new ArrayList<>(converted.values());
        for (QueueFile file : files) {
            if (file.isMissingOptional()) {
                missing.add(file.name());
            } else {
                names.add(file.name());
                contents.addAll(file.read(problems));
            }
        }
        return new GivenFiles(names, missing, contents);
    }

    /** The names, for a message. */
    String describe() {
        return String.join(", ", names);
    }
}
