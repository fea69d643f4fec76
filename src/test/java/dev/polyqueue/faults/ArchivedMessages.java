package dev.polyqueue.faults;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads what the archives hold at the end of a run, through the console's API. */
final class ArchivedMessages {

    private static final Pattern NAME = Pattern.compile("message-\\d+(-of-\\d+-bytes)?");

    private ArchivedMessages() {}

    /** For each message's name, the archive of each of its copies. */
    static Map<String, List<String>> read(NoRetryHttp http) throws IOException {
        Map<String, List<String>> places = new HashMap<>();
        for (String after = "0"; after != null; ) {
            JsonNode page = JsonMapper.shared()
                    .readTree(http.send(http.request("GET", "/_polyqueue/search")
                                    .addParameter("state", "archived")
                                    .addParameter("search", "message-")
                                    .addParameter("limit", "500")
                                    .addParameter("after", after))
                            .success());
            for (JsonNode result : page.get("results")) {
                JsonNode message = result.get("message");
                Matcher name = NAME.matcher(message.path("excerpt").asString("") + " "
                        + message.get("body").asString());
                places.computeIfAbsent(name.find() ? name.group() : "damaged " + message, _ -> new ArrayList<>())
                        .add(String.join(
                                " ",
                                result.get("api").asString(),
                                result.get("queue").asString(),
                                result.path("group").asString("")));
            }
            after = page.path("next").stringValue(null);
        }
        return places;
    }
}
