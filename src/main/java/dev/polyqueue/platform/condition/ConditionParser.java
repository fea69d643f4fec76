package dev.polyqueue.platform.condition;

import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.spelling.Spelling;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * Reads one typed condition. A slip that is taken literally would match nothing with {@code =}, and everything with
 * {@code !=}, so whatever looks like another syntax is refused.
 */
final class ConditionParser {

    private static final List<String> NAMES = List.of(
            "search",
            "bodyContains",
            "cause",
            "source",
            "messageGroup",
            "state",
            "outcome",
            "except",
            "withoutAttribute",
            "withoutSource",
            "sentAfter",
            "sentBefore",
            "finishedAfter",
            "finishedBefore");

    private static final Set<String> NEGATABLE = Set.of("cause", "source", "messageGroup");

    /** Their values are pieces of a body, which often begin with a quote. */
    private static final Set<String> TEXT_SEARCHES = Set.of("search", "bodyContains");

    private static final String EXACT_TEXT = "bodyContains=";

    private static final Pattern OPERATOR = Pattern.compile("==?|!=|[<>]=?");

    /** Includes the no-break spaces of text that was copied from a page. */
    private static final String SPACES = " \t\r\n\u00a0\u202f\u3000";

    /** Editors replace straight quotes with curly ones, and not always in pairs. */
    private static final List<String> QUOTES = List.of("\"\u201c\u201d\u201e", "'\u2018\u2019\u201a");

    /** The first half of an operator such as {@code ~=} or {@code *=}. */
    private static final String OPERATOR_STARTS = "~^$*|:+!";

    /** The rest of an operator such as {@code ===}, {@code =~} or {@code =>}. */
    private static final Pattern OPERATOR_END = Pattern.compile("[=~!]|[<>](?:=|\\s*+[-+.]?[0-9])");

    private static final Pattern SECOND_CONDITION = Pattern.compile(
            "(?:[\\s,;&|](?:body|attribute)\\.|(?:\\s(?i:and|or)\\s|&&|\\|\\|)\\s{0,9}+\\w)[^\\s=<>!]{0,200}+"
                    + "\\s{0,9}+(?:!?=|[<>])");

    /** A list, a wildcard or a second condition. */
    private static final Pattern SEVERAL_VALUES =
            Pattern.compile("[,|*]|\\s(?i:and|or)\\s|\\s\\w{1,200}+\\s{0,9}+(?:!?=|[<>])");

    private final String typed;

    ConditionParser(String typed) {
        this.typed = typed;
    }

    Condition parse() {
        Matcher symbol = OPERATOR.matcher(typed);
        if (!symbol.find()) {
            throw refusal("It has no operator. In a shell, put the whole condition in quotes");
        }
        String name = StringUtils.strip(typed.substring(0, symbol.start()), SPACES);
        Operator operator = Stream.of(Operator.values())
                .filter(each -> each.toString().equals(symbol.group().replace("==", "=")))
                .findFirst()
                .orElseThrow();
        Condition written = new Condition(name, operator, StringUtils.strip(typed.substring(symbol.end()), SPACES));
        checkName(written);
        String value = value(written);
        // An unset shell variable must not select everything
        if (written.isOnContent() ? written.value().isEmpty() && operator != Operator.EQUAL : value.isBlank()) {
            throw refusal("It has no value");
        }
        return new Condition(name, operator, value);
    }

    private void checkName(Condition condition) {
        String name = condition.name();
        if (!name.isEmpty() && OPERATOR_STARTS.indexOf(name.charAt(name.length() - 1)) >= 0) {
            throw refusal("Its operator is unknown");
        }
        if (name.isEmpty() || name.equals(Condition.FIELD) || name.equals(Condition.ATTRIBUTE)) {
            throw refusal("It has no name");
        }
        if (condition.isOnContent()) {
            if (StringUtils.containsAny(name, QUOTES.getFirst()) || StringUtils.containsAny(name, QUOTES.getLast())) {
                throw refusal("Only its value can have quotes");
            }
        } else if (!NAMES.contains(name)) {
            throw refusal("Its name must be body.<field>, attribute.<name>, " + String.join(", ", NAMES)
                    + Spelling.suggestion(name, NAMES.stream())
                            .map(meant -> ", probably " + meant)
                            .orElse(""));
        } else if (NEGATABLE.contains(name)
                ? condition.operator().isOrdering()
                : condition.operator() != Operator.EQUAL) {
            throw refusal("The name " + name + " takes only =" + (NEGATABLE.contains(name) ? " and !=" : ""));
        }
    }

    private String value(Condition written) {
        String text = written.value();
        boolean isTextSearch = TEXT_SEARCHES.contains(written.name());
        for (String quotes : QUOTES) {
            if (StringUtils.indexOfAny(text, quotes) != 0) {
                continue;
            }
            int last = text.length() - 1;
            if (last > 0 && quotes.indexOf(text.charAt(last)) >= 0 && text.indexOf(text.charAt(last), 1) == last) {
                if (isTextSearch && text.charAt(0) == '"') {
                    throw refusal("Its quotes could be part of the JSON to find. Leave them out or, to find them too,"
                            + " put the value in single quotes");
                }
                return text.substring(1, last);
            }
            if (!isTextSearch) {
                throw refusal("Its quotes must enclose the whole value. If the value has quotes, use the other kind");
            }
        }
        if (!isTextSearch && text.startsWith("\\\"")) {
            throw refusal("Its quotes need no backslashes");
        }
        checkUnquoted(written);
        // A space at either end of a piece of text narrows the search, unless it only pads the operator
        return typed.startsWith(EXACT_TEXT) && !typed.startsWith(EXACT_TEXT + "=")
                ? typed.substring(EXACT_TEXT.length())
                : text;
    }

    private void checkUnquoted(Condition written) {
        String text = written.value();
        String remedy = " If all of that is the value, put it in single quotes";
        if (OPERATOR_END.matcher(text).lookingAt()) {
            throw refusal("Its value begins like an operator." + remedy);
        }
        if (SECOND_CONDITION.matcher(text).find()
                || (written.operator() == Operator.NOT_EQUAL
                        && !written.name().equals("cause")
                        && SEVERAL_VALUES.matcher(text).find())) {
            throw refusal("It seems to have several values or conditions, so give each on its own." + remedy);
        }
    }

    private InvalidRequestException refusal(String reason) {
        return Condition.refusal(typed, reason);
    }
}
