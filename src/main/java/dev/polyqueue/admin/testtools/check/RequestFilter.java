package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.KnownNames;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.admin.testtools.journal.RequestView;
import dev.polyqueue.admin.testtools.journal.RequestView.Outcome;
import dev.polyqueue.api.ActionCatalog;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiError;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects journal entries by the parameters of a check. */
final class RequestFilter {

    static final Set<String> PARAMETERS =
            Set.of("action", "queue", "consumerGroup", "topic", "outcome", "fault", "error");

    private static final Pattern FAULT = Pattern.compile("true|false|[0-9]{1,19}");

    private final ApiRegistry apis;
    private final @Nullable String action;
    private final SourceFilter given;
    private final SourceFilter plain;
    private final @Nullable Outcome outcome;
    private final @Nullable String fault;
    private final @Nullable String error;

    /** The wire codes that the APIs use for {@link #error}. SQS has two names for most of its errors. */
    private final Set<String> errorCodes;

    /**
     * @param others the parameters that the caller reads itself
     * @param toPlainNames translates the given names into those that the journal has
     * @throws InvalidRequestException if a parameter is unknown, or has a value that no request can have
     */
    RequestFilter(
            Map<String, String> parameters,
            Set<String> others,
            ApiRegistry apis,
            UnaryOperator<SourceFilter> toPlainNames) {
        for (String name : parameters.keySet()) {
            if (!PARAMETERS.contains(name) && !others.contains(name)) {
                throw new InvalidRequestException("Unknown parameter " + name + ". You can filter requests by "
                        + FailureTexts.list(PARAMETERS.stream().sorted().toList()));
            }
        }
        this.apis = apis;
        this.action = parameters.get("action");
        this.given = SourceFilter.ofRequests(
                parameters.get("queue"), parameters.get("consumerGroup"), parameters.get("topic"));
        this.outcome = outcome(parameters.get("outcome"));
        this.fault = parameters.get("fault");
        this.error = parameters.get("error");
        if (fault != null && !FAULT.matcher(fault).matches()) {
            throw new InvalidRequestException("fault must be a fault ID, true or false, not " + fault);
        }
        if (error != null && outcome != null && outcome != Outcome.FAILED) {
            throw new InvalidRequestException(
                    "error applies only to a request that failed, not to one that " + ending(outcome));
        }
        List<ActionCatalog> candidates = action == null || action.equals(RequestJournal.UNKNOWN_ACTION)
                ? apis.catalogs()
                : KnownNames.apisWith(
                        action, "There is no action named " + action, ActionCatalog::actions, apis.catalogs());
        this.errorCodes = error == null ? Set.of() : errorCodes(error, candidates);
        this.plain = toPlainNames.apply(given);
        if (action != null && plain.consumerGroup() != null) {
            KnownNames.checkAddressesGroup(action, candidates);
        }
    }

    private static @Nullable Outcome outcome(@Nullable String label) {
        return label == null
                ? null
                : Stream.of(Outcome.values())
                        .filter(each -> each.label().equals(label))
                        .findFirst()
                        .orElseThrow(() -> new InvalidRequestException(
                                "outcome must be succeeded, failed or dropped, not " + label));
    }

    private Set<String> errorCodes(String name, List<ActionCatalog> candidates) {
        String otherwise = (action == null ? "There is" : action + " has") + " no error named " + name;
        return KnownNames.apisWith(name, otherwise, ActionCatalog::errors, candidates).stream()
                .map(api -> ((ApiError) api.error(name)).code())
                .collect(Collectors.toSet());
    }

    /** The filter for the queue, consumer group or topic, with plain names if they exist. */
    SourceFilter source() {
        return plain;
    }

    /** The fault ID that it selects by; null if there is none. */
    @Nullable
    String faultId() {
        return "true".equals(fault) || "false".equals(fault) ? null : fault;
    }

    boolean selects(RequestView request) {
        return selectsAction(request)
                && selectsSource(request)
                && (outcome == null || outcome == request.outcome())
                && (error == null || request.error() != null && errorCodes.contains(request.error()))
                && (fault == null
                        || fault.equals(request.fault())
                        || fault.equals(String.valueOf(request.fault() != null)));
    }

    boolean selectsAction(RequestView request) {
        return action == null || apis.catalog(request.calledApi()).covers(action, request.action());
    }

    /** Whether the API has the selected action. */
    boolean hasActionOf(Api api) {
        return action == null
                || action.equals(RequestJournal.UNKNOWN_ACTION)
                || apis.catalog(api).actions().contains(action);
    }

    /** The given names count too, because a request that ended before its queue was found is listed by its OCID. */
    boolean selectsSource(RequestView request) {
        return hasNames(request, plain) || hasNames(request, given);
    }

    private static boolean hasNames(RequestView request, SourceFilter names) {
        return (names.queue() == null || names.queue().equals(request.plainName()))
                && (names.consumerGroup() == null || names.consumerGroup().equals(request.consumerGroup()))
                && (names.topic() == null || names.topic().equals(request.topic()));
    }

    /**
     * Whether a request is a near miss: it has the selected action or, if no action is selected, the selected queue or
     * topic.
     */
    boolean isNearMiss(RequestView request) {
        return action != null ? selectsAction(request) : !plain.selectsAll() && selectsSource(request);
    }

    /** Names the selected requests, such as "DeleteMessage request". */
    String noun() {
        return action == null ? "request" : action + " request";
    }

    /**
     * Describes the criteria, such as " on orders that failed with AccessDenied"; empty if there are none besides the
     * action.
     */
    String criteria() {
        List<String> clauses = new ArrayList<>();
        if (error != null) {
            clauses.add(" that failed with " + error);
        } else if (outcome != null) {
            clauses.add(" that " + ending(outcome));
        }
        if (fault != null) {
            String which = faultId() != null ? "fault " + fault : fault.equals("true") ? "a fault" : "no fault";
            clauses.add(" that " + which + " hit");
        }
        return (given.topic() != null ? " on the topic " + given.topic() : given.after("on"))
                + String.join(" and", clauses);
    }

    private static String ending(Outcome outcome) {
        return outcome == Outcome.DROPPED ? "got no response" : outcome.label();
    }
}
