package dev.polyqueue.api.aws.lambda;

import dev.polyqueue.api.aws.PageTokens;
import dev.polyqueue.api.aws.error.AwsException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One page of a Lambda listing.
 *
 * @param nextMarker null on the last page
 */
public record Page<T>(List<T> items, @Nullable String nextMarker) {

    private static final int MAX_ITEMS = 10_000;

    /**
     * Selects the page that a request asks for.
     *
     * @param position the unique text by which items are sorted
     * @param scope names the listing, so that its markers work for no other
     * @param maxSize applies even if {@code maxItems} is higher
     * @throws AwsException if {@code marker} or {@code maxItems} is invalid
     */
    public static <T> Page<T> of(
            Stream<T> all,
            Function<T, String> position,
            String scope,
            int maxSize,
            @Nullable String marker,
            @Nullable Integer maxItems) {
        if (maxItems != null && (maxItems < 1 || maxItems > MAX_ITEMS)) {
            throw LambdaError.OUT_OF_RANGE.exception("MaxItems", 1, MAX_ITEMS, maxItems);
        }
        int size = maxItems == null ? maxSize : Math.min(maxItems, maxSize);
        String after = marker == null
                ? ""
                : PageTokens.position(marker, scope).orElseThrow(LambdaError.INVALID_MARKER::exception);
        List<T> found = all.filter(item -> position.apply(item).compareTo(after) > 0)
                .sorted(Comparator.comparing(position))
                .limit(size + 1L)
                .toList();
        return found.size() <= size
                ? new Page<>(found, null)
                : new Page<>(found.subList(0, size), PageTokens.of(scope, position.apply(found.get(size - 1))));
    }
}
