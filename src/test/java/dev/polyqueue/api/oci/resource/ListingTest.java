package dev.polyqueue.api.oci.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.paging.Page;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages of lists: together they contain the whole list in its order (contract section 2.8). */
class ListingTest {

    record Entry(String id, String displayName, long created) implements OciResource {

        @Override
        public Map<String, String> attributes() {
            return Map.of();
        }

        @Override
        public long createdAt() {
            return created;
        }

        @Override
        public LifecycleState state(long now) {
            return LifecycleState.ACTIVE;
        }
    }

    @Property(tries = 200)
    void allPagesTogetherContainTheWholeListInOrder(
            @ForAll("entries") List<Entry> entries,
            @ForAll("orders") Map<String, String> order,
            @ForAll @IntRange(min = 1, max = 4) int limit) {
        List<Entry> seen = new ArrayList<>();
        Map<String, String> query = new HashMap<>(order);
        query.put("limit", Integer.toString(limit));
        String next;
        do {
            Page<Entry> page = listing(query).page(entries);
            assertThat(page.items()).hasSizeLessThanOrEqualTo(limit);
            seen.addAll(page.items());
            next = page.next();
            query.put("page", String.valueOf(next));
        } while (next != null);

        assertThat(seen).isEqualTo(entries.stream().sorted(comparator(order)).toList());
    }

    @Test
    void aFullLastPageHasNoNextPageToken() {
        List<Entry> entries = List.of(new Entry("a", "x", 1), new Entry("b", "y", 2));
        assertThat(listing(Map.of("limit", "2")).page(entries).next()).isNull();
        assertThat(listing(Map.of("limit", "1")).page(entries).next()).isNotNull();
    }

    /** Entries that are added or deleted between two pages do not shift the others. */
    @Test
    void aPageContinuesAfterThePreviousOneDespiteInsertsAndDeletes() {
        Entry a = new Entry("a", "a", 1);
        Entry b = new Entry("b", "b", 2);
        Entry c = new Entry("c", "c", 3);
        String afterB = listing(Map.of("sortBy", "displayName", "limit", "2"))
                .page(List.of(a, b, c))
                .next();
        assertThat(afterB).isNotNull();
        Listing next = listing(Map.of("sortBy", "displayName", "page", afterB));

        Entry late = new Entry("d", "aa", 4);
        assertThat(next.page(List.of(a, late, c)).items()).containsExactly(c);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonsense", "AAAA", "%", "ff", ""})
    void invalidPageTokensAreRefused(String text) {
        String token = Base64.getUrlEncoder().encodeToString((text + "\nid").getBytes(StandardCharsets.UTF_8));
        assertThatThrownBy(() -> listing(Map.of("page", token))).isInstanceOf(OciException.class);
        if (!text.isEmpty()) {
            assertThatThrownBy(() -> listing(Map.of("page", text))).isInstanceOf(OciException.class);
        }
    }

    @Test
    void aPageTokenIsValidOnlyForTheSameSortOrder() {
        List<Entry> entries = List.of(new Entry("a", "x", 1), new Entry("b", "y", 2));
        String token = listing(Map.of("limit", "1")).page(entries).next();
        assertThat(token).isNotNull();

        assertThatThrownBy(() -> listing(Map.of("sortBy", "displayName", "page", token)))
                .isInstanceOf(OciException.class);
        assertThatThrownBy(() -> listing(Map.of("sortOrder", "ASC", "page", token)))
                .isInstanceOf(OciException.class);
    }

    @Provide
    Arbitrary<List<Entry>> entries() {
        Arbitrary<String> names = Arbitraries.of("a", "b", "A", "é", "line\nbreak", "\uD83D\uDE00", "");
        return Combinators.combine(
                        Arbitraries.strings().alpha().ofLength(3),
                        names,
                        Arbitraries.longs().between(0, 3))
                .as(Entry::new)
                .list()
                .ofMaxSize(12)
                .uniqueElements(Entry::id);
    }

    @Provide
    Arbitrary<Map<String, String>> orders() {
        return Arbitraries.of(
                Map.of(),
                Map.of("sortBy", "timeCreated", "sortOrder", "ASC"),
                Map.of("sortBy", "displayName"),
                Map.of("sortBy", "displayName", "sortOrder", "DESC"));
    }

    private static Comparator<Entry> comparator(Map<String, String> order) {
        boolean byName = "displayName".equals(order.get("sortBy"));
        boolean ascending = byName ? !order.containsKey("sortOrder") : order.containsKey("sortOrder");
        Comparator<Entry> keys =
                byName ? Comparator.comparing(Entry::displayName) : Comparator.comparingLong(Entry::created);
        return (ascending ? keys : keys.reversed()).thenComparing(Entry::id);
    }

    private static Listing listing(Map<String, String> query) {
        String by = query.get("sortBy");
        String order = query.get("sortOrder");
        return Listing.of(
                by == null ? null : by.equals("displayName") ? SortBy.DISPLAY_NAME : SortBy.TIME_CREATED,
                order == null ? null : SortOrder.valueOf(order),
                Integer.parseInt(query.getOrDefault("limit", Page.DEFAULT_LIMIT)),
                query.get("page"));
    }
}
