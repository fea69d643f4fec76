package dev.polyqueue.command;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A bulk task, as the server last described it. */
record TaskState(JsonNode json) {

    String id() {
        return json.path("id").asString();
    }

    String action() {
        return json.path("action").asString();
    }

    String status() {
        return json.path("status").asString();
    }

    boolean is(String status) {
        return status().equals(status);
    }

    boolean isWorking() {
        return is("selecting") || is("running");
    }

    long count(String field) {
        return json.path(field).asLong();
    }

    long skipped() {
        return count("changed") + count("withoutSource");
    }

    /** The selected messages that it has neither changed nor skipped. */
    long remaining() {
        return count("selected") - count("done") - skipped();
    }

    Instant progressed() {
        return Instant.parse(json.path("progressed").asString());
    }

    Duration sinceProgress() {
        return Duration.between(progressed(), Instant.parse(json.path("now").asString()));
    }

    /** Such as "Deleted 2 messages". */
    String done() {
        String verb = switch (action()) {
            case "redrive" -> "Redrove";
            case "replay" -> "Replayed";
            case "release" -> "Released";
            default -> "Deleted";
        };
        return verb + " " + Words.count(count("done"), "message");
    }

    /** What the count {@code changed} means for this task. */
    String reasonToSkip() {
        if (action().equals("replay")) {
            return "replayed already, deleted by an operator, behind a later FIFO replay, or no longer in the archive";
        }
        return json.path("archived").asBoolean()
                ? "no longer in the archive, or its replay is still in a queue"
                : "in flight, or received or gone since the selection";
    }

    /** Why a task that has ended did not change all its messages; empty if it did. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (count("changed") > 0) {
            problems.add("Skipped " + Words.count(count("changed"), "message") + ": " + reasonToSkip() + ".");
        }
        if (count("withoutSource") > 0) {
            problems.add(
                    "Skipped " + Words.count(count("withoutSource"), "message") + ": no source queue to return to.");
        }
        if (!is("completed")) {
            problems.add((is("cancelled") ? "The task was stopped" : "The task has failed on the server")
                    + ", and left " + Words.count(remaining(), "message") + " unchanged.");
        }
        return problems;
    }
}
