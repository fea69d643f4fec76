package dev.polyqueue.platform.http;

import java.io.Reader;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.util.JsonRecyclerPools;

/**
 * The one place that reads a request's JSON, whether it is the body or a document within a string.
 *
 * <p>To build a tree or a record, {@link #open(byte[]) open} the JSON. To look at a request whose caller may be
 * unknown, use {@link #scalars} or {@link #hasMember}, which keep nothing but their result.
 */
public final class JsonBody {

    /** Far more than any valid request has. */
    private static final int MAX_TOKENS = 100_000;

    /** With more, an estimate could be too high, because a message may consist of punctuation. */
    private static final int MAX_PUNCTUATION = 100;

    private static final StreamReadConstraints LIMITS =
            StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS).build();

    /** Twice what any valid request has. While it is read, a string takes up to eight bytes for each character. */
    private static final StreamReadConstraints SHORT_STRINGS =
            LIMITS.rebuild().maxStringLength(4 << 20).build();

    /** Canonicalizing names would collect them all in a table. */
    private static final JsonFactory SCANNERS = JsonFactory.builder()
            .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build();

    private JsonBody() {}

    /**
     * Reserves the memory for the JSON's values, and returns a parser to read them with.
     *
     * @throws StreamConstraintsException if the JSON has more than 100,000 tokens
     * @throws RuntimeException as {@link TreeBudget#reserve}
     */
    public static JsonParser open(byte[] json) {
        return open(json, LIMITS);
    }

    /** Like {@link #open(byte[])}, for our own APIs, which owe no vendor's error to a string that is far too long. */
    static JsonParser openWithShortStrings(byte[] json) {
        return open(json, SHORT_STRINGS);
    }

    private static JsonParser open(byte[] json, StreamReadConstraints limits) {
        int punctuation = countPunctuation(json);
        // Each mark accounts for at most two tokens, which spares most requests a second parse
        TreeBudget.reserve(punctuation < MAX_PUNCTUATION ? 2 * punctuation + 1 : countTokens(scan(json)));
        return factory().streamReadConstraints(limits).build().createParser(ObjectReadContext.empty(), json);
    }

    /** Like {@link #open(byte[])}, with additional features. */
    public static JsonParser open(String json, StreamReadFeature... features) {
        TreeBudget.reserve(countTokens(scan(json)));
        JsonFactoryBuilder factory = factory();
        for (StreamReadFeature feature : features) {
            factory.enable(feature);
        }
        return factory.build().createParser(ObjectReadContext.empty(), json);
    }

    /**
     * Each document gets its own factory. A shared one keeps thousands of the names that it has read, and each can be
     * 50 kB long. Without that table, Jackson would accept invalid UTF-8.
     */
    private static JsonFactoryBuilder factory() {
        return JsonFactory.builder()
                .streamReadConstraints(LIMITS)
                .recyclerPool(JsonRecyclerPools.sharedConcurrentDequePool());
    }

    private static int countPunctuation(byte[] json) {
        int count = 0;
        for (int i = 0; i < json.length && count < MAX_PUNCTUATION; i++) {
            switch (json[i]) {
                case '{', '}', '[', ']', ':', ',' -> count++;
                default -> {}
            }
        }
        return count;
    }

    /** Counts up to the first syntax error, where the parser that reads the values stops too, and reports it. */
    private static int countTokens(JsonParser scanner) {
        int tokens = 0;
        try (scanner) {
            while (tokens <= MAX_TOKENS && scanner.nextToken() != null) {
                tokens++;
            }
        } catch (JacksonException _) {
            return tokens;
        }
        LIMITS.validateTokenCount(tokens);
        return tokens;
    }

    /** The number of tokens in valid JSON. As a tree, each takes up to {@link TreeBudget#NODE_BYTES}. */
    public static int countTokens(String json) {
        return countTokens(scan(json));
    }

    /** A parser without a token limit and outside the memory budget, for code that keeps only a few of the values. */
    public static JsonParser scan(String json) {
        return SCANNERS.createParser(ObjectReadContext.empty(), json);
    }

    /** Like {@link #scan(String)}. */
    public static JsonParser scan(Reader json) {
        return SCANNERS.createParser(ObjectReadContext.empty(), json);
    }

    /** Like {@link #scan(String)}. Bytes that are not valid in the JSON's encoding are replaced. */
    public static JsonParser scan(byte[] json) {
        return SCANNERS.createParser(ObjectReadContext.empty(), json);
    }

    /**
     * The strings, numbers and booleans that some members of an object have, as text. Stops without an error where the
     * body is not JSON.
     */
    public static Map<String, String> scalars(byte[] body, Set<String> names) {
        return members(body, names, JsonToken::isScalarValue);
    }

    /** Whether an object has a member whose value is not null. Stops without an error where the body is not JSON. */
    public static boolean hasMember(byte[] body, String name) {
        return !members(body, Set.of(name), _ -> true).isEmpty();
    }

    private static Map<String, String> members(byte[] body, Set<String> names, Predicate<JsonToken> isWanted) {
        Map<String, String> found = new LinkedHashMap<>();
        try (JsonParser parser = scan(body)) {
            String name = parser.nextToken() == JsonToken.START_OBJECT ? parser.nextName() : null;
            for (; name != null; name = parser.nextName()) {
                JsonToken value = parser.nextToken();
                if (names.contains(name) && value != JsonToken.VALUE_NULL && isWanted.test(value)) {
                    found.put(name, parser.getString());
                } else {
                    found.remove(name); // the last duplicate wins, as when the body is bound
                }
                parser.skipChildren();
            }
        } catch (JacksonException _) {
            // by the code that binds the body
        }
        return found;
    }

    /** Says why a body is not exactly one JSON value within the limits; null if it is. Builds no tree. */
    public static @Nullable String findSyntaxError(byte[] body) {
        try (JsonParser parser = factory().build().createParser(ObjectReadContext.empty(), body)) {
            parser.nextToken();
            if (parser.skipChildren().nextToken() != null) {
                throw new StreamReadException(parser, "More than one JSON value");
            }
            return null;
        } catch (JacksonException notJson) {
            return syntaxError(notJson);
        }
    }

    /** Describes a JSON syntax error. Omits where an object began, because Jackson is not told where it reads from. */
    public static String syntaxError(JacksonException notJson) {
        return notJson.getOriginalMessage().replaceAll("(?s) \\(start marker at .*", "");
    }
}
