package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.Value.Entries;
import dev.polyqueue.platform.yaml.Value.Entry;
import dev.polyqueue.platform.yaml.Value.Items;
import dev.polyqueue.platform.yaml.Value.Scalar;
import dev.polyqueue.platform.yaml.Value.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The booleans and integers that CloudFormation's YAML 1.1 has, and that are text in YAML 1.2. */
final class Yaml11 {

    private static final Pattern TRUE = Pattern.compile("yes|Yes|YES|on|On|ON");
    private static final Pattern FALSE = Pattern.compile("no|No|NO|off|Off|OFF");
    private static final Pattern INTEGER = Pattern.compile("-?[1-9][0-9_]{1,30}");
    private static final List<String> COMPARISONS = List.of("<", "<=", "=", ">=", ">");

    private Yaml11() {}

    /** Reads a setting, or the settings in a mapping, as YAML 1.1 does. */
    static Value read(Value setting) {
        if (setting instanceof Entries mapping) {
            return withValues(mapping, entry -> read(entry.value()));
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

    /** Reads the operands of a filter's {@code exists} and {@code numeric}, and keeps the texts that it matches. */
    static Value readOperands(Value filter) {
        return switch (filter) {
            case Entries mapping -> withValues(mapping, Yaml11::readOperands);
            case Items list -> withItems(list, Yaml11::readOperands);
            case Scalar _ -> filter;
        };
    }

    /** An attribute may have an operator's name, so the value's form counts too. */
    private static Value readOperands(Entry entry) {
        if (entry.key().equals("exists") && entry.value() instanceof Scalar) {
            return read(entry.value());
        }
        if (entry.key().equals("numeric")
                && entry.value() instanceof Items list
                && list.values().stream().map(Value::text).anyMatch(COMPARISONS::contains)) {
            return withItems(list, Yaml11::read);
        }
        return readOperands(entry.value());
    }

    private static Value withValues(Entries mapping, Function<Entry, Value> valueOf) {
        List<Entry> entries = new ArrayList<>();
        for (Entry entry : mapping.entries()) { // a stream would take several times the stack
            entries.add(new Entry(entry.location(), entry.key(), valueOf.apply(entry)));
        }
        return new Entries(mapping.location(), entries);
    }

    private static Value withItems(Items list, UnaryOperator<Value> change) {
        List<Value> items = new ArrayList<>(list.values());
        items.replaceAll(change);
        return new Items(list.location(), items);
    }

    /** @throws TemplateException if the value is neither true nor false */
    static boolean flag(Value value) {
        if (!isTrue(value) && !Value.text(read(value)).equalsIgnoreCase("false")) {
            throw TemplateException.invalid(value.location(), "this must be true or false, not " + value.kind());
        }
        return isTrue(value);
    }

    static boolean isTrue(@Nullable Value setting) {
        return setting != null && Boolean.parseBoolean(Value.text(read(setting)));
    }
}
