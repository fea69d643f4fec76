package dev.polyqueue.api.aws.protocol;

import static org.apache.commons.lang3.StringUtils.getCommonPrefix;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.platform.http.FormDecoder;
import dev.polyqueue.platform.http.TreeBudget;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Parameters in a form or a query string (SQS contract section 1.5). They stay encoded until they are bound, because
 * routing looks at them before the caller is known.
 */
public final class QueryParameters {

    /** The maximum number of parameters: several times what the largest batch needs. */
    private static final int MAX_PAIRS = 10_000;

    /** The maximum number of names with only one part: several times what any presigned request has. */
    private static final int MAX_SCALARS = 100;

    private final List<FormDecoder> sources;
    private final Map<String, String> scalars = new LinkedHashMap<>();
    private int pairs;
    private int nameParts;
    private String previousName = "";

    private QueryParameters(List<FormDecoder> sources) {
        this.sources = sources;
    }

    /**
     * Reads the query string and the form. If both contain a parameter, the value in the form is used.
     *
     * @throws AwsException if they are not properly encoded, or there are too many
     */
    public static QueryParameters of(@Nullable String query, byte[] form) {
        QueryParameters parameters =
                new QueryParameters(Stream.of(Objects.toString(query, "").getBytes(StandardCharsets.ISO_8859_1), form)
                        .map(source -> new FormDecoder(source, AwsError.NOT_A_FORM::exception))
                        .toList());
        parameters.decode(_ -> true, parameters::count);
        return parameters;
    }

    private void decode(Predicate<String> isWanted, BiConsumer<String, String> pair) {
        sources.forEach(source -> source.decode(isWanted, pair));
    }

    private void count(String name, String value) {
        int dots = StringUtils.countOccurrencesOf(name, ".");
        // The parts that a name shares with the previous one already have their nodes.
        int shared = StringUtils.countOccurrencesOf(getCommonPrefix(previousName, name), ".");
        nameParts += Math.min(dots + 1 - shared, ParameterTree.MAX_NAME_PARTS);
        previousName = name;
        if (dots == 0) {
            scalars.put(name, value);
        }
        if (++pairs > MAX_PAIRS || scalars.size() > MAX_SCALARS) {
            throw AwsError.NOT_A_FORM.exception();
        }
    }

    /** The value of a parameter whose name has only one part; null if absent. */
    public @Nullable String value(String name) {
        return scalars.get(name);
    }

    /** The parameters whose names have only one part. */
    public Map<String, String> scalars() {
        return new LinkedHashMap<>(scalars);
    }

    /**
     * Binds the parameters to a record, ignoring unknown ones.
     *
     * @throws AwsException as {@link ParameterTree#bind}
     * @throws RuntimeException as {@link TreeBudget#reserve}
     */
    public <T> T bind(Class<T> type, QueryStyle style) {
        TreeBudget.reserve(Math.min(nameParts, ParameterTree.MAX_NODES));
        ParameterTree tree = new ParameterTree();
        scalars.forEach(tree::add);
        decode(name -> name.contains("."), tree::add);
        return tree.bind(type, style);
    }
}
