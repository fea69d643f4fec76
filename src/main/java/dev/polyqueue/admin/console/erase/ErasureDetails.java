package dev.polyqueue.admin.console.erase;

import dev.polyqueue.engine.erasure.Erasure;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * What an erasure stores. It must have no message content.
 *
 * @param parameters its scope and its redacted conditions
 * @param tasks the IDs of the tasks that hold its previewed messages
 * @param lastPublication the highest ID of a previewed message that waits for a push
 * @param preview in JSON; null while it counts
 * @param result null until it has ended
 */
record ErasureDetails(
        Map<String, String> parameters,
        List<String> tasks,
        long lastPublication,
        @Nullable String preview,
        @Nullable ErasureView result) {

    static ErasureDetails of(Erasure erasure) {
        return JsonMapper.shared().readValue(erasure.details(), ErasureDetails.class);
    }

    ErasureDetails with(ErasureView ended) {
        return new ErasureDetails(parameters, tasks, lastPublication, preview, ended);
    }

    String json() {
        return JsonMapper.shared().writeValueAsString(this);
    }
}
