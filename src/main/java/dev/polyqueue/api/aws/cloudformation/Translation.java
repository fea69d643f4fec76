package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.Partition;
import dev.polyqueue.platform.yaml.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Moves what templates say about their deployments' accounts and regions to the test's. Other accounts and regions stay
 * as they are, so that a wrong one is still noticed.
 */
final class Translation {

    private static final String IN_ARN = ":([\\w*-]{0,63}+):([0-9]{12}|\\*)(?!\\w)";
    private static final Pattern ADDRESS = Pattern.compile("arn:aws[a-z-]{0,20}+:(sqs|sns|lambda)" + IN_ARN);
    private static final Pattern ANY_ARN = Pattern.compile("arn:aws[a-z-]{0,20}+:([\\w*-]{1,63}+)" + IN_ARN);
    private static final Pattern QUEUE_URL =
            Pattern.compile("https?://(?:sqs\\.([\\w-]{1,63}+)|(?:([\\w-]{1,63}+)\\.)?queue)\\."
                    + Partition.ANY_DNS_SUFFIX + "/([0-9]{12})(?!\\w)");

    /** A whole value, also in a policy that is written as one text. */
    private static final Pattern WORD = Pattern.compile("(?<![^\"])[\\w-]{1,63}+(?![^\"])");

    private final String account;
    private final String region;
    private final String defaultAccount;

    /** The regions that are deployed to, by account. */
    private final Map<String, Set<String>> deployments = new HashMap<>();

    private final Set<String> regions = new HashSet<>();

    /** @param defaultAccount the account whose ARNs any queue file moves to the test's account */
    Translation(Deployment test, String defaultAccount, List<Deployment> stacks) {
        this.account = test.account();
        this.region = test.region();
        this.defaultAccount = defaultAccount;
        for (Deployment stack : stacks) {
            if (!stack.equals(test)) {
                deployments
                        .computeIfAbsent(stack.account(), _ -> new HashSet<>())
                        .add(stack.region());
                regions.add(stack.region());
            }
        }
    }

    /** An ARN in the test's account and region. */
    String arn(String service, String resource) {
        return new Deployment(account, region).arn(service, resource).toString();
    }

    boolean isLocal(Arn translated) {
        return isLocalAccount(translated.account()) && region.equals(translated.region());
    }

    boolean isLocalAccount(String translated) {
        return translated.equals(account) || translated.equals(defaultAccount);
    }

    /** Translates queue URLs, and the ARNs of queues, topics and functions. */
    String ofAddresses(String text) {
        return QUEUE_URL.matcher(ofArns(ADDRESS, text)).replaceAll(url -> {
            Set<String> deployed = deployments.get(url.group(3));
            if (deployed == null) {
                return url.group();
            }
            String written = Objects.toString(url.group(1), Objects.toString(url.group(2), "us-east-1"));
            return new Deployment(account, deployed.contains(written) ? region : written).queueUrlPrefix();
        });
    }

    /** Like {@link #ofAddresses}, but a variable that is the ARN or URL of a trigger's queue gets its stand-in's. */
    UnaryOperator<String> ofVariables(List<Part> parts) {
        Map<String, String> standIns = new HashMap<>();
        Part.only(Part.Consumed.class, parts).forEach(queue -> {
            Arn real = queue.arn();
            if (!isLocalAccount(real.account())) {
                String name = queue.key().name();
                String url = new Deployment(real.account(), real.region()).queueUrlPrefix() + "/" + real.resource();
                standIns.put(url, new Deployment(account, region).queueUrlPrefix() + "/" + name);
                standIns.put(real.toString(), arn("sqs", name));
            }
        });
        return text -> standIns.getOrDefault(text, ofAddresses(text));
    }

    /** A policy also names accounts and regions by themselves, and in the ARNs of principals and sources. */
    private String ofPolicy(String text) {
        return WORD.matcher(ofArns(ANY_ARN, text))
                .replaceAll(word -> deployments.containsKey(word.group())
                        ? account
                        : regions.contains(word.group()) ? region : word.group());
    }

    private String ofArns(Pattern arns, String text) {
        return arns.matcher(text).replaceAll(arn -> {
            boolean isAnyAccount = arn.group(3).equals("*");
            Set<String> deployed = isAnyAccount ? regions : deployments.get(arn.group(3));
            if (deployed == null) {
                return arn.group();
            }
            String moved = deployed.contains(arn.group(2)) ? region : arn.group(2);
            return String.join(":", "arn", Arn.partitionOf(region), arn.group(1), moved, isAnyAccount ? "*" : account);
        });
    }

    Value ofQueueFile(Value file) {
        return deployments.isEmpty() ? file : of(file, false);
    }

    private Value of(Value value, boolean isPolicy) {
        return switch (value) {
            case Value.Entries mapping ->
                new Value.Entries(
                        value.location(),
                        mapping.entries().stream()
                                .map(entry -> new Value.Entry(
                                        entry.location(),
                                        entry.key(),
                                        of(
                                                entry.value(),
                                                isPolicy || entry.key().equals("Policy"))))
                                .toList());
            case Value.Items list ->
                new Value.Items(
                        value.location(),
                        list.values().stream().map(item -> of(item, isPolicy)).toList());
            case Value.Scalar _ -> {
                String text = Value.text(value);
                String translated = isPolicy ? ofPolicy(text) : ofAddresses(text);
                yield translated.equals(text) ? value : Value.of(value.location(), translated);
            }
        };
    }
}
