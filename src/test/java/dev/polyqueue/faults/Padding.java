package dev.polyqueue.faults;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes messages large on the wire, while the history keeps only their names. */
final class Padding {

    private static final Pattern LARGE = Pattern.compile("message-\\d+-of-(\\d+)-bytes");

    private Padding() {}

    static String largeName(long number, int bytes) {
        return "message-%d-of-%d-bytes".formatted(number, bytes);
    }

    static boolean isLarge(String name) {
        return LARGE.matcher(name).matches();
    }

    /** The body to send for a name. */
    static String add(String name) {
        Matcher large = LARGE.matcher(name);
        return large.matches() ? name + ".".repeat(Integer.parseInt(large.group(1)) - name.length()) : name;
    }

    /** The name of a received body. A damaged body gets a name that was never sent. */
    static String remove(String body) {
        Matcher large = LARGE.matcher(body);
        if (!large.lookingAt()) {
            return body;
        }
        return body.equals(add(large.group())) ? large.group() : "damaged " + large.group();
    }
}
