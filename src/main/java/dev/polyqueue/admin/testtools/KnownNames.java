package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.ActionCatalog;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Checks the names of actions and errors that tests write. */
public final class KnownNames {

    /** A name that is further from what was written is not suggested. */
    private static final int MAX_TYPOS = 3;

    private KnownNames() {}

    /**
     * The APIs that have a name among some of theirs.
     *
     * @throws InvalidRequestException with a text and a suggestion if none has
     */
    public static List<ActionCatalog> apisWith(
            String name, String otherwise, Function<ActionCatalog, Set<String>> names, List<ActionCatalog> apis) {
        List<ActionCatalog> having =
                apis.stream().filter(api -> names.apply(api).contains(name)).toList();
        if (having.isEmpty()) {
            Set<String> known = new TreeSet<>();
            apis.forEach(api -> known.addAll(names.apply(api)));
            throw new InvalidRequestException(otherwise + ". "
                    + FailureTexts.didYouMean(name, known, MAX_TYPOS)
                            .orElseGet(() -> "Choose from " + String.join(", ", known)));
        }
        return having;
    }
}
