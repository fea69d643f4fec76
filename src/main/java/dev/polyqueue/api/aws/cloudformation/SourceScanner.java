package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the resources that would send to a template's queues and topics on AWS, but are not emulated. Many services can
 * do that, so any resource counts that mentions an ARN or URL of theirs, except where it only reads or grants access.
 */
record SourceScanner(Template template, Draft draft) {

    private static final Pattern NEVER_SENDS = Pattern.compile(
            "AWS::(SQS|SNS|IAM|KMS|SSM|ECS|ApplicationAutoScaling)::.*|.*(Permission|Policy|Dashboard|Connector)");
    private static final Pattern ONLY_MENTIONS = Pattern.compile("Events|EventSourceArn|Source|Dimensions|Metrics|Tags"
            + "|Environment(Variables)?|Policies|.*(PolicyDocument|Description)");

    /** The end of an ARN, of a queue URL, or of an API Gateway integration's path. */
    private static final Pattern ADDRESS = Pattern.compile("(:sns:[\\w-]{1,63}:)?[0-9]{12}[:/]([\\w-]++(\\.fifo)?)");

    void warn(Findings findings) {
        for (Resource resource : template.resources.values()) {
            Set<String> targets = new TreeSet<>();
            Value properties = resource.body().at("Properties");
            if (properties != null && !NEVER_SENDS.matcher(resource.type()).matches()) {
                scan(properties, targets);
            }
            if (!targets.isEmpty() && template.mayExist(resource)) {
                findings.warn(resource.location(), explain(resource, String.join(" and ", targets)));
            }
        }
    }

    private static String explain(Resource source, String targets) {
        String start = "on AWS, %s (%s) sends to %s".formatted(source.id(), source.type(), targets);
        if (source.isFunction() || source.type().equals("AWS::Lambda::EventInvokeConfig")) {
            return start + " only after an asynchronous invocation, and Polyqueue never does. Messages from an SQS"
                    + " trigger do not go there when they fail: for those, give their queue a RedrivePolicy";
        }
        return start + ". Polyqueue does not emulate that, so send those messages yourself";
    }

    private void scan(Value written, Set<String> targets) {
        Value value;
        Map<String, Value> members;
        try {
            value = template.guessing.evaluate(written);
            members = template.members(value);
        } catch (TemplateException irrelevant) {
            return; // nothing that is created depends on it
        }
        if (value instanceof Value.Entries) {
            members.forEach((key, member) -> {
                if (!ONLY_MENTIONS.matcher(Problems.excerpt(key)).matches()) {
                    scan(member, targets);
                }
            });
        } else if (value instanceof Value.Items list) {
            list.values().forEach(item -> scan(item, targets));
        } else {
            ADDRESS.matcher(Value.text(value)).results().forEach(address -> {
                boolean isTopic = address.group(1) != null;
                if (isTopic ? draft.topics.containsKey(address.group(2)) : draft.queue(address.group(2)) != null) {
                    targets.add((isTopic ? "the topic " : "the queue ") + address.group(2));
                }
            });
        }
    }
}
