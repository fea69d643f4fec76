package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.ActionCatalog;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Validates the action and error names in test tool requests. */
public final class KnownNames {

    private KnownNames() {}

    /**
     * Returns the APIs that know a name.
     *
     * @param otherwise the start of the error message if no API knows it
     * @param names selects the kind of name, such as an API's actions
     * @throws InvalidRequestException if no API knows the name; the message suggests alternatives
     */
    public static List<ActionCatalog> apisWith(
            String name, String otherwise, Function<ActionCatalog, Set<String>> names, List<ActionCatalog> apis) {
        List<ActionCatalog> having =
                apis.stream().filter(api -> names.apply(api).contains(name)).toList();
        if (having.isEmpty()) {
            Set<String> known = new TreeSet<>();
            apis.forEach(api -> known.addAll(names.apply(api)));
            throw new InvalidRequestException(otherwise + ". "
                    + FailureTexts.didYouMean(name, known).orElseGet(() -> "Choose from " + String.join(", ", known)));
        }
        return having;
    }

    /** @throws InvalidRequestException if the action's requests cannot be selected by consumer group */
    public static void checkAddressesGroup(String action, List<ActionCatalog> apis) {
        if (apis.stream().noneMatch(api -> api.consumerGroupActions().contains(action))) {
            throw new InvalidRequestException(
                    action + " requests cannot be filtered by consumer group. Specify only the queue");
        }
    }
}
