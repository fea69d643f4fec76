package dev.polyqueue.api.oci.filter;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.polyqueue.api.oci.filter.grammar.FilterLexer;
import dev.polyqueue.api.oci.filter.grammar.FilterParser;
import dev.polyqueue.api.oci.filter.grammar.FilterParser.ExpressionContext;
import dev.polyqueue.engine.message.AttributeFilter;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.queue.Provider;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.DefaultErrorStrategy;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/** Compiles the filters of OCI consumer groups (contract section 4.3). */
public final class FilterLanguage implements AttributeFilter.Language {

    /** Maximum length of a filter in code points. */
    public static final int MAX_LENGTH = 256;

    private static final int MAX_CACHED_FILTERS = 10_000;

    private final LoadingCache<String, AttributeFilter> compiled = Caffeine.newBuilder()
            .maximumSize(MAX_CACHED_FILTERS)
            .executor(Runnable::run)
            .build(text -> Objects.<AttributeFilter>requireNonNullElse(parse(text), AttributeFilter.ALL));

    @Override
    public Provider provider() {
        return Provider.OCI;
    }

    /**
     * Compiles a filter; a blank one selects every message.
     *
     * @throws InvalidFilterException if the text is not a valid filter
     */
    @Override
    public AttributeFilter compile(String text) {
        return compiled.get(text);
    }

    /**
     * Says why a valid filter does not select a message, such as {@code the attribute team is missing}; empty if it
     * does.
     */
    public Optional<String> explainMismatch(String text, Attributes attributes) {
        return compile(text) instanceof Condition condition && !condition.selects(attributes)
                ? Optional.of(Mismatch.explain(condition, attributes))
                : Optional.empty();
    }

    /** Whether a filter reads an attribute's value as a number. */
    public static boolean isNumber(String value) {
        return Decimal.of(value) != null;
    }

    /** Parses a filter into a tree of conditions; null if it is blank. */
    static @Nullable Condition parse(String text) {
        checkCharacters(text);
        FilterLexer lexer = new FilterLexer(CharStreams.fromString(text));
        FilterParser parser = new FilterParser(new CommonTokenStream(lexer));
        parser.setErrorHandler(new FirstError());
        ExpressionContext expression = parser.filter().expression();
        return expression == null ? null : new ConditionBuilder().visit(expression);
    }

    /** Refuses filters that are too long or contain U+0000 or unpaired surrogates, which PostgreSQL cannot store. */
    private static void checkCharacters(String text) {
        int[] points = text.codePoints().toArray();
        if (points.length > MAX_LENGTH) {
            throw new InvalidFilterException(
                    MAX_LENGTH + 1,
                    "a filter must have at most " + MAX_LENGTH + " characters, but this one has " + points.length);
        }
        for (int i = 0; i < points.length; i++) {
            if (points[i] == 0 || Character.getType(points[i]) == Character.SURROGATE) {
                throw new InvalidFilterException(
                        i + 1, String.format("the character U+%04X is not allowed in a filter", points[i]));
            }
        }
    }

    /** Refuses a filter at the first unexpected token, and names the tokens expected there. */
    private static final class FirstError extends DefaultErrorStrategy {

        /** Called before optional and repeated parts, where all tokens that may follow are still known. */
        @Override
        public void sync(Parser parser) {
            if (!parser.isExpectedToken(parser.getCurrentToken().getType())) {
                throw refusal(parser);
            }
        }

        @Override
        public Token recoverInline(Parser parser) {
            throw refusal(parser);
        }

        @Override
        public void reportError(Parser parser, RecognitionException error) {
            throw refusal(parser);
        }

        private static InvalidFilterException refusal(Parser parser) {
            Token token = parser.getCurrentToken();
            return new InvalidFilterException(
                    token.getStartIndex() + 1, "expected " + expected(parser) + ", but found " + found(token));
        }

        private static String expected(Parser parser) {
            List<String> names = parser.getExpectedTokens().toList().stream()
                    .map(FirstError::name)
                    .toList();
            int last = names.size() - 1;
            return last == 0 ? names.getFirst() : String.join(", ", names.subList(0, last)) + " or " + names.getLast();
        }

        private static String name(int type) {
            return switch (type) {
                case Token.EOF -> "the end";
                case FilterParser.KEY -> "a key";
                case FilterParser.STRING -> "a string in double quotes";
                case FilterParser.NUMBER -> "a number";
                default -> FilterParser.VOCABULARY.getLiteralName(type).replace("'", "");
            };
        }

        private static String found(Token token) {
            String text = token.getText();
            return switch (token.getType()) {
                case Token.EOF -> "the end";
                case FilterParser.WORD -> text + " (keys start with a colon, and keywords are case-sensitive)";
                case FilterParser.NO_NUMBER ->
                    text + " (a number consists of digits, optionally with a minus sign and decimals)";
                case FilterParser.EMPTY_KEY -> text + ", a key without a name";
                case FilterParser.UNCLOSED ->
                    text + ", which has no closing quote, or a \\ that is not followed by \" or \\";
                case FilterParser.OTHER -> other(text);
                default -> text;
            };
        }

        private static String other(String text) {
            return text.equals(":")
                    ? ": (the colon of a key must be followed by a letter, _ or a quoted name)"
                    : "the character " + text;
        }
    }
}
