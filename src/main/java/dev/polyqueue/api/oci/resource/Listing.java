package dev.polyqueue.api.oci.resource;

import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.paging.Page;
import dev.polyqueue.api.oci.paging.PageToken;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The order of a list and the position where the page begins (contract section 2.8). Entries with equal sort keys are
 * ordered by OCID, so that pages do not overlap.
 */
public record Listing(
        SortBy by, SortOrder order, int limit, @Nullable PageToken after) {

    /**
     * Reads the parameters of a request. By default, the newest entries come first, and names are in ascending order.
     *
     * @throws OciException if the page token belongs to another sort order
     */
    public static Listing of(@Nullable SortBy sortBy, @Nullable SortOrder sortOrder, int limit, @Nullable String page) {
        SortBy by = Objects.requireNonNullElse(sortBy, SortBy.TIME_CREATED);
        SortOrder order =
                Objects.requireNonNullElse(sortOrder, by == SortBy.TIME_CREATED ? SortOrder.DESC : SortOrder.ASC);
        return new Listing(by, order, limit, PageToken.read(page, name(by, order)));
    }

    /** Sorts the entries and returns the requested page. */
    public <T extends OciResource> Page<T> page(List<T> all) {
        // as the database sorts the deleted entries
        Comparator<String> ascending =
                Comparator.comparing(key -> key.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);
        Comparator<PageToken> byPosition = Comparator.comparing(
                        PageToken::key, order == SortOrder.ASC ? ascending : ascending.reversed())
                .thenComparing(PageToken::id);
        List<T> rest = all.stream()
                .map(entry -> Map.entry(position(entry), entry))
                .filter(placed -> after == null || byPosition.compare(placed.getKey(), after) > 0)
                .sorted(Map.Entry.comparingByKey(byPosition))
                .limit(limit + 1L)
                .map(Map.Entry::getValue)
                .toList();
        return Page.of(rest, limit, last -> position(last).text());
    }

    private PageToken position(OciResource entry) {
        String key = by == SortBy.DISPLAY_NAME ? entry.displayName() : String.format("%020d", entry.timeCreated());
        return new PageToken(name(by, order), entry.id(), key);
    }

    private static String name(SortBy by, SortOrder order) {
        return by + " " + order;
    }
}
