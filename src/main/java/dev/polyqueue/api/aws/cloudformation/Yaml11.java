package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.Value.Entries;
import dev.polyqueue.platform.yaml.Value.Entry;
import dev.polyqueue.platform.yaml.Value.Scalar;
import dev.polyqueue.platform.yaml.Value.Type;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The booleans and integers that CloudFormation's YAML 1.1 has, and that are text in YAML 1.2. */
final class Yaml11 {

    private static final Pattern TRUE = Pattern.compile("yes|Yes|YES|on|On|ON");
    private static final Pattern FALSE = Pattern.compile("no|No|NO|off|Off|OFF");
    private static final Pattern INTEGER = Pattern.compile("[1-9][0-9_]{1,30}");

    private Yaml11() {}

    /** Reads a setting, or the settings in a mapping, as YAML 1.1 does. */
    static Value read(Value setting) {
        if (setting instanceof Entries mapping) {
            return new Entries(
                    mapping.location(),
                    mapping.entries().stream()
                            .map(entry -> new Entry(entry.location(), entry.key(), read(entry.value())))
                            .toList());
        }
        if (!(setting instanceof Scalar scalar) || scalar.type() != Type.UNQUOTED_TEXT) {
            return setting;
        }
        boolean isTrue = TRUE.matcher(scalar.text()).matches();
        if (isTrue || FALSE.matcher(scalar.text()).matches()) {
            return new Scalar(scalar.location(), Boolean.toString(isTrue), Type.FLAG);
        }
        return INTEGER.matcher(scalar.text()).matches()
                ? new Scalar(scalar.location(), scalar.text().replace("_", ""), Type.INTEGER)
                : scalar;
    }

    static boolean isTrue(@Nullable Value setting) {
        return setting != null && Boolean.parseBoolean(Value.text(read(setting)));
    }
}
