package dev.polyqueue.platform.yaml;

import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Writes YAML that {@link YamlFile} reads back unchanged. */
public final class YamlWriter {

    private YamlWriter() {}

    /** @param file consists of maps, lists, strings, numbers and booleans */
    public static String write(Map<String, ?> file) {
        DumpSettings settings = DumpSettings.builder()
                .setSchema(new CoreSchema()) // the reader's schema, which decides what needs quotes
                .setDefaultFlowStyle(FlowStyle.BLOCK)
                .setIndicatorIndent(2)
                .setIndentWithIndicator(true)
                .setSplitLines(false)
                .build();
        return new Dump(settings).dumpToString(file);
    }
}
