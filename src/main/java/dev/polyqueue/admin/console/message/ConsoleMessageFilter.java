package dev.polyqueue.admin.console.message;

import static dev.polyqueue.platform.condition.Condition.ATTRIBUTE;
import static dev.polyqueue.platform.condition.Condition.FIELD;

import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.search.ArchiveCriteria;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.platform.condition.Condition;
import dev.polyqueue.platform.condition.Operator;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/**
 * Selects messages by the parameters of a request, in two stages: the database finds candidates by their stored text,
 * which is fast, and a predicate then checks the decoded candidates.
 *
 * @param criteria selects the candidates
 * @param exact checks a candidate
 * @param needsBody whether that check needs the whole body
 * @param searched the text for which lists show an excerpt; null if the body is not searched
 * @param fields the paths of the JSON fields that lists show
 */
public record ConsoleMessageFilter(
        SearchCriteria criteria,
        Predicate<Message> exact,
        boolean needsBody,
        @Nullable TextSearch searched,
        List<String> fields) {

    private static final Set<String> OPTIONS = Set.of(
            "api",
            "account",
            "region",
            "group",
            "state",
            "order",
            "field",
            "search",
            "bodyContains",
            "messageGroup",
            "source",
            "sentAfter",
            "sentBefore",
            "finishedAfter",
            "finishedBefore",
            "outcome");

    private static final String WITHOUT = "withoutAttribute";
    private static final String WITHOUT_SOURCE = "withoutSource";
    private static final String EXCEPT = "except";

    /** Matches texts that no JSON writer escapes, so the database can search for them literally. */
    private static final Pattern NEVER_ESCAPED = Pattern.compile("[A-Za-z0-9 _.:@-]+");

    /** Large enough for most envelopes, which can be decoded only if they are complete. */
    private static final int PREVIEW_BYTES = 16 << 10;

    private static final int MAX_FIELDS = 10;

    private static final int ALL_BYTES = 1 << 28;

    /**
     * For parameters without a cause. A user's go to {@link DeadLetterCauseFinder#filter}.
     *
     * @param api the API of the queue, which knows the format of message IDs
     * @throws InvalidRequestException if a parameter is unknown or invalid
     */
    public static ConsoleMessageFilter of(Map<String, String> parameters, QueueAdminAdapter api) {
        SearchParameters given = SearchParameters.of(parameters);
        Assert.isTrue(given.causes().isEmpty(), "A cause needs a consumer group");
        return of(given, api);
    }

    /** Leaves the causes to the caller. */
    static ConsoleMessageFilter of(SearchParameters given, QueueAdminAdapter api) {
        Map<String, String> parameters = given.plain();
        String inBody = parameters.getOrDefault("bodyContains", "");
        String inAttributes = "";
        boolean needsBody = false;
        TextSearch searched = null;
        Predicate<Message> exact = _ -> true;
        if (!inBody.isEmpty()) {
            TextSearch part = TextSearch.exactly(inBody);
            exact = message -> part.isIn(message.body());
            searched = part;
            needsBody = true;
        }
        for (Entry<String, String> parameter : parameters.entrySet()) {
            String name = parameter.getKey();
            String value = parameter.getValue();
            if (name.startsWith(FIELD)) {
                String path = name.substring(FIELD.length());
                exact = exact.and(
                        message -> MessageBodies.fields(message.body(), path).contains(value));
                searched = TextSearch.exactly(value);
                inBody = inBody.isEmpty() && NEVER_ESCAPED.matcher(value).matches() ? value : inBody;
                needsBody = true;
            } else if (name.startsWith(ATTRIBUTE)) {
                String attribute = name.substring(ATTRIBUTE.length());
                exact = exact.and(message -> value.equals(attribute(message, attribute)));
                inAttributes = value.isEmpty() ? attribute : value;
            } else if (name.equals(WITHOUT)) {
                exact = exact.and(message -> attribute(message, value) == null);
            } else if (name.equals(WITHOUT_SOURCE)) {
                if (!value.isEmpty() && !value.equals("true")) {
                    throw new InvalidRequestException("withoutSource must be true or left out, not " + value);
                }
                exact = exact.and(message -> value.isEmpty() || message.deadLetterSource() == null);
            } else if (name.equals(EXCEPT)) {
                Set<Long> excluded = excluded(value, api);
                exact = exact.and(message -> !message.isOrRepeats(excluded));
            } else if (!OPTIONS.contains(name)) {
                throw new InvalidRequestException("Unknown parameter " + name
                        + ". You can filter messages by where, search, state, cause, since, until, sentAfter, sentBefore, messageGroup,"
                        + " source, bodyContains, body.<field>, attribute.<name>, withoutAttribute,"
                        + " withoutSource, except, finishedAfter, finishedBefore and outcome");
            }
        }
        for (Comparison comparison : given.comparisons()) {
            exact = exact.and(comparison::test);
            Condition condition = comparison.condition();
            String required = condition.operator() == Operator.EQUAL ? condition.value() : "";
            if (condition.name().startsWith(FIELD)) {
                searched = required.isEmpty() ? searched : TextSearch.exactly(required);
                inBody = inBody.isEmpty() && NEVER_ESCAPED.matcher(required).matches() ? required : inBody;
                needsBody = true;
            } else if (condition.name().startsWith(ATTRIBUTE) && (inAttributes.isEmpty() || !required.isEmpty())) {
                inAttributes = required.isEmpty() ? condition.name().substring(ATTRIBUTE.length()) : required;
            }
        }
        String messageGroup = parameters.getOrDefault("messageGroup", "");
        if (!messageGroup.isEmpty()) { // the database filters by message group only in FIFO queues
            exact = exact.and(message -> messageGroup.equals(MessageView.messageGroup(message)));
        }
        String search = parameters.getOrDefault("search", "").strip();
        List<Long> ids = search.isEmpty() ? List.of() : api.idsOf(search);
        if (!search.isEmpty()) {
            TextSearch text = TextSearch.ignoringCase(search);
            exact = exact.and(message -> message.isOrRepeats(ids) || text.isIn(message.body()));
            searched = text;
            needsBody = true;
        }
        List<String> fields = fields(parameters.getOrDefault("field", ""));
        ArchiveCriteria archive = new ArchiveCriteria(
                time("finishedAfter", parameters.get("finishedAfter"), 0),
                time("finishedBefore", parameters.get("finishedBefore"), Long.MAX_VALUE),
                outcome(parameters.getOrDefault("outcome", "")));
        MessageState state = state(parameters.get("state"));
        if (!archive.equals(ArchiveCriteria.ANY) && state != MessageState.ARCHIVED) {
            throw new InvalidRequestException("finishedAfter, finishedBefore and outcome need state=archived");
        }
        SearchCriteria criteria = new SearchCriteria(
                state,
                order(parameters.get("order")),
                search,
                ids,
                inBody,
                inAttributes,
                messageGroup,
                parameters.getOrDefault("source", ""),
                time("sentAfter", parameters.get("sentAfter"), 0),
                time("sentBefore", parameters.get("sentBefore"), Long.MAX_VALUE),
                archive,
                needsBody || !fields.isEmpty() ? ALL_BYTES : PREVIEW_BYTES);
        if (criteria.sentFrom() > criteria.sentUntil() || archive.finishedFrom() > archive.finishedUntil()) {
            throw new InvalidRequestException("The period ends before it begins");
        }
        return new ConsoleMessageFilter(criteria, exact, needsBody, searched, fields);
    }

    /** The parameters of a list without those for its paging, which nothing else accepts. */
    static Map<String, String> withoutPaging(Map<String, String> parameters) {
        Map<String, String> others = new HashMap<>(parameters);
        others.remove("after");
        others.remove("limit");
        return others;
    }

    /**
     * Returns a filter for the same messages in another order.
     *
     * @param bodies whether to read the bodies even if the filter does not need them
     */
    public ConsoleMessageFilter withOrder(SearchOrder order, boolean bodies) {
        SearchCriteria other = criteria.with(criteria.state(), order, bodies || needsBody ? ALL_BYTES : 0);
        return new ConsoleMessageFilter(other, exact, needsBody, searched, fields);
    }

    /** Returns a filter that also leaves out the messages sent from this time on, in epoch milliseconds. */
    public ConsoleMessageFilter sentBefore(long end) {
        return new ConsoleMessageFilter(criteria.sentBefore(end), exact, needsBody, searched, fields);
    }

    public boolean isOfArchive() {
        return criteria.state() == MessageState.ARCHIVED;
    }

    /** Returns a filter for archived messages that meet the same conditions. */
    ConsoleMessageFilter inArchive() {
        SearchCriteria other = criteria.with(MessageState.ARCHIVED, criteria.order(), criteria.bodyBytes());
        return new ConsoleMessageFilter(other, exact, needsBody, searched, fields);
    }

    ConsoleMessageFilter and(Predicate<Message> condition) {
        return new ConsoleMessageFilter(criteria, exact.and(condition), needsBody, searched, fields);
    }

    /** The text of an attribute; null if there is none. */
    static @Nullable String attribute(Message message, String name) {
        Attribute attribute = message.attributes().find(name);
        return attribute == null ? null : attribute.textOrBase64();
    }

    public static List<String> fields(String paths) {
        List<String> fields = paths.isEmpty() ? List.of() : List.of(paths.split(","));
        if (fields.size() > MAX_FIELDS) {
            throw new InvalidRequestException("field must have at most " + MAX_FIELDS + " paths, not " + fields.size());
        }
        return fields;
    }

    /** Ignoring a mistyped ID would let a task delete the message that was to be spared. */
    static Set<Long> excluded(String messageIds, QueueAdminAdapter api) {
        Set<Long> excluded = new HashSet<>();
        for (String messageId : StringUtils.tokenizeToStringArray(messageIds, ",")) {
            List<Long> ids = api.idsOf(messageId);
            if (ids.isEmpty()) {
                throw new InvalidRequestException(
                        "except must be message IDs, separated by commas, but has " + messageId);
            }
            excluded.addAll(ids);
        }
        if (excluded.isEmpty() && !messageIds.isEmpty()) {
            throw new InvalidRequestException("except must be message IDs, separated by commas, but has none");
        }
        return excluded;
    }

    private static MessageState state(@Nullable String name) {
        return switch (name == null ? "" : name) {
            case "" -> MessageState.ANY;
            case "visible" -> MessageState.VISIBLE;
            case "inFlight" -> MessageState.IN_FLIGHT;
            case "delayed" -> MessageState.DELAYED;
            case "archived" -> MessageState.ARCHIVED;
            default ->
                throw new InvalidRequestException("state must be visible, inFlight, delayed or archived, not " + name);
        };
    }

    private static @Nullable ArchiveOutcome outcome(String name) {
        return switch (name) {
            case "" -> null;
            case "deleted" -> ArchiveOutcome.DELETED;
            case "expired" -> ArchiveOutcome.EXPIRED;
            case "removed" -> ArchiveOutcome.REMOVED;
            default -> throw new InvalidRequestException("outcome must be deleted, expired or removed, not " + name);
        };
    }

    private static SearchOrder order(@Nullable String order) {
        return switch (order == null ? "" : order) {
            case "", "newest" -> SearchOrder.LAST_SENT_FIRST;
            case "oldest" -> SearchOrder.FIRST_SENT_FIRST;
            default -> throw new InvalidRequestException("order must be newest or oldest, not " + order);
        };
    }

    /** Parses a parameter to epoch milliseconds. */
    public static long time(String name, @Nullable String text, long otherwise) {
        if (text == null || text.isEmpty()) {
            return otherwise;
        }
        try {
            return OffsetDateTime.parse(text).toInstant().toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException _) {
            throw new InvalidRequestException(name + " must be a time such as " + Instant.EPOCH + ", not " + text);
        }
    }
}
