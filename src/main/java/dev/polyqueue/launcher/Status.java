package dev.polyqueue.launcher;

import java.time.Duration;
import java.util.List;

/**
 * The state of a kept server.
 *
 * @param url the URL of the current or the latest lease; empty before the first
 * @param idle how long ago the latest lease ended
 */
record Status(String url, boolean leased, Duration idle) {

    static Status of(List<String> message) {
        return new Status(message.get(0), Boolean.parseBoolean(message.get(1)), Duration.parse(message.get(2)));
    }

    List<String> toMessage() {
        return List.of(url, Boolean.toString(leased), idle.toString());
    }

    String describe() {
        String state = leased ? "leased" : "idle for " + idle.toMinutes() + " min";
        return url.isEmpty() ? state : state + ", console at " + url + "/console/";
    }
}
