package dev.polyqueue.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The queue or group that a command is about, as the server's {@code /lookup} describes it. */
record Target(JsonNode found) {

    /** The value of one of its fields; empty if it is absent. */
    String field(String name) {
        return found.path(name).asString("");
    }

    /** The time on its account's clock. */
    Instant now() {
        return Instant.parse(field("now"));
    }

    /** The parameters that limit a search of all queues to it. */
    Map<String, String> scope() {
        Map<String, String> query = new LinkedHashMap<>(Map.of("queue", field("key")));
        Stream.of("api", "account", "region", "group").filter(found::has).forEach(name -> query.put(name, field(name)));
        return query;
    }

    /** @param rest below the queue's path */
    String path(String rest, Map<String, String> parameters) {
        return path(found, rest, parameters);
    }

    /** @param place has the {@code key} and {@code group} of a queue in the same account and region */
    String path(JsonNode place, String rest, Map<String, String> parameters) {
        Map<String, String> query = new LinkedHashMap<>(parameters);
        for (String name : List.of("api", "account", "region")) {
            query.put(name, field(name));
        }
        if (place.has("group")) {
            query.put("group", place.path("group").asString());
        }
        return ConsoleApi.path("/queues/" + ConsoleApi.encode(place.path("key").asString()) + rest, query);
    }

    /** @param place as in {@link #path(JsonNode, String, Map)} */
    boolean is(JsonNode place) {
        return place.path("key").equals(found.path("key"))
                && place.path("group").equals(found.path("group"));
    }

    /** The consumer groups and dead-letter groups that it stands for. A queue of an API without them is its own. */
    List<Target> groups() {
        List<Target> groups = found.path("groups")
                .valueStream()
                .map(group -> new Target(((ObjectNode) found.deepCopy()).setAll((ObjectNode) group)))
                .toList();
        return groups.isEmpty() ? List.of(this) : groups;
    }

    /** Its consumer groups if it stands for several, and otherwise itself. */
    List<Target> consumerGroups() {
        List<Target> live = groups().stream()
                .filter(group -> !group.found.has("deadLettersOf"))
                .toList();
        return live.size() > 1 ? live : List.of(this);
    }

    /** The arguments that name exactly this one. */
    List<String> arguments() {
        return arguments(field("groupName"));
    }

    /** @param group the name of one of the queue's groups; empty for none */
    List<String> arguments(String group) {
        List<String> arguments = new ArrayList<>(List.of(field("uniqueName")));
        if (!group.isEmpty()) {
            arguments.addAll(List.of("--group", group));
        }
        arguments.addAll(List.of("--api", field("api"), "--account", field("account"), "--region", field("region")));
        return arguments;
    }

    /** Such as "the OCI queue orders (group billing)". */
    @Override
    public String toString() {
        List<String> details = new ArrayList<>();
        if (found.has("group")) {
            details.add("group " + field("groupName"));
        }
        if (!found.path("defaultAccount").asBoolean()) {
            details.add("account " + field("account"));
        }
        return "the " + field("api") + " queue " + field("name")
                + (details.isEmpty() ? "" : " (" + String.join(", ", details) + ")");
    }
}
