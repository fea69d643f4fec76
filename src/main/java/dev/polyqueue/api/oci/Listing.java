package dev.polyqueue.api.oci;

import dev.polyqueue.api.oci.Lifecycle.State;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The order of a list and the position where the page begins (contract section 2.8). Entries with equal sort keys are
 * ordered by OCID, so that pages do not overlap.
 */
record Listing(
        SortBy by, SortOrder order, int limit, @Nullable PageToken after) {

    enum SortBy {
        TIME_CREATED,
        DISPLAY_NAME
    }

    enum SortOrder {
        ASC,
        DESC
    }

    /** @throws OciException if a parameter is invalid */
    static Listing of(Call call) {
        SortBy chosen = call.choice("sortBy", SortBy.class);
        SortOrder order = call.choice("sortOrder", SortOrder.class);
        SortBy by = chosen == null ? SortBy.TIME_CREATED : chosen;
        if (order == null) {
            order = by == SortBy.TIME_CREATED ? SortOrder.DESC : SortOrder.ASC;
        }
        return new Listing(by, order, Page.limit(call), PageToken.read(call.text("page"), name(by, order)));
    }

    /** Sorts the entries and returns the requested page. */
    <T extends OciResource> Page<T> page(List<T> all) {
        Comparator<String> ascending = Comparator.naturalOrder();
        Comparator<PageToken> byPosition = Comparator.comparing(
                        PageToken::key, order == SortOrder.ASC ? ascending : ascending.reversed())
                .thenComparing(PageToken::id);
        List<T> rest = all.stream()
                .filter(entry -> after == null || byPosition.compare(position(entry), after) > 0)
                .sorted(Comparator.comparing(this::position, byPosition))
                .limit(limit + 1L)
                .toList();
        return Page.of(rest, limit, this::position);
    }

    private PageToken position(OciResource entry) {
        String key = by == SortBy.DISPLAY_NAME ? entry.displayName() : String.format("%020d", entry.timeCreated());
        return new PageToken(name(by, order), entry.id(), key);
    }

    private static String name(SortBy by, SortOrder order) {
        return by + " " + order;
    }

    /** The filters of a list. An entry must satisfy all that are set. */
    record Selection(
            @Nullable String id,
            @Nullable String displayName,
            @Nullable State state) {

        /** @throws OciException if a parameter is invalid */
        static Selection of(Call call) {
            return new Selection(
                    call.identifier("id"),
                    call.text("displayName", 1, QueueDetails.MAX_NAME_LENGTH),
                    call.choice("lifecycleState", State.class));
        }

        boolean selects(OciResource entry, long now) {
            return (id == null || id.equals(entry.id()))
                    && (displayName == null || displayName.equals(entry.displayName()))
                    && (state == null || state == entry.state(now));
        }
    }

    /**
     * A page of a list.
     *
     * @param next token that requests the next page, or null on the last page
     */
    record Page<T>(List<T> items, @Nullable PageToken next) {

        private static final int MAX_LIMIT = 1000;
        private static final int DEFAULT_LIMIT = 100;

        /** The body of an answer. */
        record Collection(List<?> items) {}

        /** The maximum number of entries that the request asks for. */
        static int limit(Call call) {
            return Objects.requireNonNullElse(call.integer("limit", 1, MAX_LIMIT), DEFAULT_LIMIT);
        }

        /**
         * Creates a page from the first entries.
         *
         * @param items entries from the start of the page; more than the limit if there is a next page
         * @param tokenOf returns the token for a page that ends with the given entry
         */
        static <T> Page<T> of(List<T> items, int limit, Function<T, PageToken> tokenOf) {
            return items.size() <= limit
                    ? new Page<>(items, null)
                    : new Page<>(items.subList(0, limit), tokenOf.apply(items.get(limit - 1)));
        }

        /** @param view converts an entry to its JSON form */
        OciResponse answer(Function<T, ?> view) {
            return OciResponse.ok(
                    new Collection(items.stream().map(view).toList()),
                    next == null ? Map.of() : Map.of("opc-next-page", next.text()));
        }
    }

    /**
     * The end of a page, where the next one continues. Clients see it as opaque text.
     *
     * @param list the list and its order; the token is not valid for any other
     * @param id id of the last entry
     * @param key sort key of the last entry
     */
    record PageToken(String list, String id, String key) {

        private static final String SEPARATOR = "\n";

        /**
         * Reads the parameter {@code page} of a request for the given list; null if it is absent.
         *
         * @throws OciException if the text is not a token of that list
         */
        static @Nullable PageToken read(@Nullable String text, String list) {
            if (text == null) {
                return null;
            }
            String[] parts = decode(text).split(SEPARATOR, 3);
            if (parts.length != 3 || !parts[0].equals(list)) {
                throw invalidToken();
            }
            return new PageToken(list, parts[1], parts[2]);
        }

        /** @throws OciException if the text was not made by {@link #encode} */
        static String decode(String text) {
            try {
                return new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
            } catch (IllegalArgumentException notBase64) {
                throw invalidToken();
            }
        }

        /** The error for an invalid token. */
        static OciException invalidToken() {
            return OciErrors.invalid("page must be the opc-next-page of a previous response of this list");
        }

        /** The token as clients see it. */
        String text() {
            return encode(String.join(SEPARATOR, list, id, key));
        }

        static String encode(String text) {
            return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        }

        /**
         * The sort key as a number.
         *
         * @throws OciException if it is not a number
         */
        long number() {
            try {
                return Long.parseLong(key);
            } catch (NumberFormatException notANumber) {
                throw invalidToken();
            }
        }
    }
}
