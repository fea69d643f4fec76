package dev.polyqueue.platform.yaml;

import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Writes YAML that {@link YamlFile} reads back unchanged. */
public final class YamlWriter {

    private YamlWriter() {}

    /** @param file consists of maps, lists, strings, numbers and booleans */
    public static String write(Map<String, ?> file) {
        DumpSettings settings = DumpSettings.builder()
                .setSchema(new QuotingSchema())
                .setDefaultFlowStyle(FlowStyle.BLOCK)
                .setIndicatorIndent(2)
                .setIndentWithIndicator(true)
                .setSplitLines(false)
                .build();
        return new Dump(settings).dumpToString(file);
    }

    /** The emitter quotes a string if the schema would not read it as one without quotes. */
    private static final class QuotingSchema extends CoreSchema {

        @Override
        public ScalarResolver getScalarResolver() {
            ScalarResolver core = super.getScalarResolver();
            return (text, unquoted) ->
                    unquoted && Lookalikes.asSyntaxIn(text) != null ? Tag.BINARY : core.resolve(text, unquoted);
        }
    }
}
