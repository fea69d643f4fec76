package dev.polyqueue.provisioning;

import dev.polyqueue.platform.yaml.YamlWriter;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Exports an account as a queue file. Loading the file into a new account and exporting that gives the same file. A
 * file with a masked endpoint is refused.
 */
public final class QueueFileWriter {

    private final List<ApiSection> apis;
    private final Supplier<EngineServices> engine;

    QueueFileWriter(List<ApiSection> apis, Supplier<EngineServices> engine) {
        this.apis = apis;
        this.engine = engine;
    }

    /**
     * Returns the file as YAML.
     *
     * @param account null for each API's default account
     */
    public String write(@Nullable String account) {
        Map<String, Map<String, Object>> file = new LinkedHashMap<>();
        apis.forEach(api -> file.put(api.key(), api.write(account, engine.get()).values()));
        file.values().removeIf(Map::isEmpty);
        return YamlWriter.write(file);
    }
}
