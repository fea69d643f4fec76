package dev.polyqueue.api.aws.lambda.provisioning;

import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the values of a section by their types. An absent value is null, and so is one that is added as a problem. */
record Scalars(Section section, Problems problems) {

    private static final String WHOLE_NUMBER = "-?[0-9]{1,9}";

    @Nullable
    Integer number(String key) {
        String text = section.text(key, "", given -> given.matches(WHOLE_NUMBER), "be a whole number");
        return text.matches(WHOLE_NUMBER) ? Integer.valueOf(text) : null;
    }

    @Nullable
    Integer number(String key, int min, int max) {
        Integer number = number(key);
        if (number != null && (number < min || number > max)) {
            problems.add(section.location(key), key + " must be from " + min + " to " + max + ", not " + number);
            return null;
        }
        return number;
    }

    @Nullable
    Boolean flag(String key) {
        String text = section.text(key, "", Scalars::isFlag, "be true or false");
        return isFlag(text) ? Boolean.valueOf(text) : null;
    }

    private static boolean isFlag(String text) {
        return text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
    }

    /** The texts in a key's list; empty if the key is absent. */
    List<String> texts(String key) {
        List<String> texts = new ArrayList<>();
        for (Value item : section.items(key)) {
            if (item instanceof Value.Scalar scalar) {
                texts.add(scalar.text());
            } else {
                problems.add(item.location(), key + " must contain single values, not " + item.kind());
            }
        }
        return texts;
    }
}
