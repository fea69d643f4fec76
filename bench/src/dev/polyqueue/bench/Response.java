package dev.polyqueue.bench;

import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

record Response(int status, String body) {

    Response requireSuccess() {
        if (status / 100 != 2) {
            throw new IllegalStateException("The server has answered " + status + ": " + body);
        }
        return this;
    }

    Response require(String text) {
        if (!body.contains(text)) {
            throw new IllegalStateException("The response lacks " + text + ": " + body);
        }
        return this;
    }

    /** The first text in a JSON field or an XML element of that name, at any depth. */
    String value(String name) {
        return values(name, 1).get(0);
    }

    /** Like {@link #value}, for the first few. Fails if there are fewer. */
    List<String> values(String name, int count) {
        List<String> values = Pattern.compile("(?:\"%1$s\": ?\"|<%1$s>)([^\"<]*)".formatted(name))
                .matcher(body)
                .results()
                .map(match -> match.group(1))
                .limit(count)
                .toList();
        if (values.size() < count) {
            throw new IllegalStateException("Expected " + count + " of " + name + " in " + body);
        }
        return values;
    }

    JsonNode json() {
        return JsonMapper.shared().readTree(requireSuccess().body);
    }
}
