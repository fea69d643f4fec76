package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.cloudformation.Resolver.Mode;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the resources that would send to a template's queues and topics on AWS, but are not emulated. Many services can
 * do that, so any resource counts that mentions an ARN or URL of theirs, except where it only reads or grants access.
 */
record SourceScanner(Template template, Set<Part.Key> created) {

    private static final Pattern NEVER_SENDS =
            Pattern.compile("AWS::(SQS|SNS|IAM|KMS|SSM|ECS|ApplicationAutoScaling)::.*"
                    + "|.*(Permission|Policy|Dashboard|Connector|CloudFormation::Stack|Serverless::Application)");
    private static final Pattern ONLY_MENTIONS = Pattern.compile("Events|EventSourceArn|Source|Dimensions|Metrics|Tags"
            + "|Environment(Variables)?|Policies|.*(PolicyDocument|Description)");

    /** The end of an ARN, of a queue URL, or of an API Gateway integration's path. */
    private static final Pattern ADDRESS = Pattern.compile("(:sns:[\\w-]{1,63}:)?[0-9]{12}[:/]([\\w-]++(\\.fifo)?)");

    void warn(Findings findings) {
        List<Resource> functions = new ArrayList<>();
        for (Resource resource : template.resources()) {
            String targets = targets(resource);
            if (targets.isEmpty() || !resource.mayExist()) {
                continue;
            }
            if (resource.isFunction() || resource.type().equals("AWS::Lambda::EventInvokeConfig")) {
                functions.add(resource); // a template often gives each of its functions a dead-letter queue
            } else {
                findings.warn(
                        resource.location(),
                        sends(resource) + ". Polyqueue does not emulate that, so send those messages yourself");
            }
        }
        if (!functions.isEmpty()) {
            findings.warn(
                    functions.getFirst().location(),
                    sends(functions.getFirst()) + " only after an asynchronous invocation, and Polyqueue never does"
                            + (functions.size() == 1 ? "" : ". The same goes for " + (functions.size() - 1) + " more")
                            + ". Failed messages from an SQS trigger need a RedrivePolicy on their queue instead");
        }
    }

    private String sends(Resource source) {
        return "on AWS, %s (%s) sends to %s".formatted(source.id(), source.type(), targets(source));
    }

    private String targets(Resource resource) {
        Set<String> targets = new TreeSet<>();
        Value properties = resource.at("Properties");
        if (properties != null && !NEVER_SENDS.matcher(resource.type()).matches()) {
            scan(properties, targets);
        }
        return String.join(" and ", targets);
    }

    private void scan(Value written, Set<String> targets) {
        Value value;
        Map<String, Value> members;
        try {
            value = template.resolver(Mode.GUESSES).evaluate(written);
            members = template.members(value);
        } catch (TemplateException _) {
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
                if (created.contains(new Part.Key(isTopic ? Kind.TOPIC : Kind.QUEUE, address.group(2)))) {
                    targets.add((isTopic ? "the topic " : "the queue ") + address.group(2));
                }
            });
        }
    }
}
