package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.PageTokens;
import dev.polyqueue.api.aws.error.AwsException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A page of a listing (contract section 1.3).
 *
 * @param nextToken null on the last page
 */
public record Page<T>(List<T> items, @Nullable String nextToken) {

    public static final int SIZE = 100;

    /**
     * Reads the page that a token asks for.
     *
     * @param token absent or empty for the first page
     * @param scope identifies the listing; a token is valid only for the same scope
     * @param list returns at most the given number of items after a position, which is null for the first page
     * @param position returns the position of an item, in visible ASCII characters
     * @throws AwsException if the token does not belong to this listing
     */
    public static <T> Page<T> read(
            @Nullable String token,
            String scope,
            BiFunction<@Nullable String, Integer, List<T>> list,
            Function<T, String> position) {
        String after = token == null || token.isEmpty()
                ? null
                : PageTokens.position(token, scope).orElseThrow(() -> SnsError.invalidParameter("NextToken"));
        List<T> items = list.apply(after, SIZE + 1);
        return items.size() <= SIZE
                ? new Page<>(items, null)
                : new Page<>(items.subList(0, SIZE), PageTokens.of(scope, position.apply(items.get(SIZE - 1))));
    }
}
