package dev.polyqueue.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say which queue a name means. */
final class QueueOptions {

    static final String LABEL = "<queue>";
    static final String DESCRIPTION = "The queue or dead-letter queue, as the console names it";

    @Option(names = "--group", paramLabel = "<name>", description = "An OCI consumer group or dead-letter queue")
    @Nullable
    String group;

    @Option(names = "--api", paramLabel = "<api>", description = "SQS, OCI or MNS, if the name is ambiguous")
    @Nullable
    String api;

    @Option(
            names = "--account",
            paramLabel = "<id>",
            description = "The account. Changing a named queue needs it outside the default account")
    @Nullable
    String account;

    @Option(names = "--region", paramLabel = "<name>", description = "The region, if the name is ambiguous")
    @Nullable
    String region;

    /** The options that were given, as parameters. */
    Map<String, String> query() {
        Map<String, String> query = new LinkedHashMap<>();
        Optional.ofNullable(group).ifPresent(value -> query.put("group", value));
        Optional.ofNullable(api).ifPresent(value -> query.put("api", value));
        Optional.ofNullable(account).ifPresent(value -> query.put("account", value));
        Optional.ofNullable(region).ifPresent(value -> query.put("region", value));
        return query;
    }

    /** @param name null for a command on all queues */
    void checkNamed(@Nullable String name) {
        if (name == null && (group != null || api != null || region != null)) {
            throw new UsageException("--group, --api and --region need a queue's name");
        }
    }

    /** @throws CommandException unless the name means exactly one queue */
    Target find(ConsoleApi console, String name) {
        return only(candidates(console, name), "More than one queue is named " + name);
    }

    /** Like {@link #find}, for a command that reads one group, which must not pass for a queue with several. */
    Target findGroup(ConsoleApi console, String name) {
        List<Target> queues = candidates(console, name);
        return only(
                queues.stream().flatMap(each -> each.consumerGroups().stream()).toList(),
                queues.size() > 1 ? "More than one queue is named " + name : name + " has several consumer groups");
    }

    Target findToChange(ConsoleApi console, String name) {
        return toChange(find(console, name), name);
    }

    /** Like the API, it needs the account, because the only queue with that name may belong to someone else. */
    Target toChange(Target target, String name) {
        if (account == null && !target.found().path("defaultAccount").asBoolean()) {
            throw new CommandException("The only queue named " + name + " is not in the default account. To change"
                    + " it, add " + Words.quoted(List.of("--account", target.field("account"))));
        }
        return target;
    }

    private List<Target> candidates(ConsoleApi console, String name) {
        Map<String, String> query = query();
        query.put("name", name);
        return console.get(ConsoleApi.path("/lookup", query))
                .body()
                .path("candidates")
                .valueStream()
                .map(Target::new)
                .toList();
    }

    private static Target only(List<Target> candidates, String ambiguity) {
        if (candidates.size() == 1) {
            return candidates.getFirst();
        }
        throw new CommandException(candidates.stream()
                .map(each -> "\n  " + Words.quoted(each.arguments()))
                .collect(Collectors.joining("", ambiguity + ". Choose one:", "")));
    }
}
