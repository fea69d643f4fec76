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
            case "erase" -> "Erased";
            case "release" -> "Released";
            default -> "Deleted";
        };
        return verb + " " + Words.count(count("done"), "message");
    }

    /** Why a task that has ended did not change all its messages; empty if it did. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        json.path("reasons").forEach(reason -> problems.add(reason.asString()));
        if (!is("completed")) {
            problems.add((is("cancelled") ? "The task was stopped" : "The task has failed on the server")
                    + ", and left " + Words.count(remaining(), "message") + " unchanged.");
        }
        return problems;
    }
}
