package dev.polyqueue.bench;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

record Response(int status, String body) {

    Response requireSuccess() {
        if (status / 100 != 2) {
            throw new IllegalStateException("The server has answered " + status + ": " + body);
        }
        return this;
    }

    JsonNode json() {
        return JsonMapper.shared().readTree(requireSuccess().body);
    }
}
