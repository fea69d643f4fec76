package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.cloudformation.Part.Key;
import dev.polyqueue.platform.http.ErrorMessages;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateConverter.BlockedRoute;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns an application's templates into one queue file. Each step reads all of them, so their order is irrelevant. */
record Conversion(Application application, Exports exports, Findings findings) {

    /**
     * @param file where something is reported that belongs to no single line
     * @param givenKeys the keys of the values that were supplied for these templates alone
     */
    Converted run(Location file, Set<String> givenKeys) {
        List<Template> templates = application.templates();
        Translation translation = application.translation();
        templates.forEach(template -> exports.addAll(template, findings));
        OtherStacks otherStacks = new OtherStacks(exports, translation, findings);
        PropertyReader properties = new PropertyReader(findings);
        List<Resource> deployed = application.ofType(Resource.FUNCTION, Resource.SAM_FUNCTION).stream()
                .filter(Resource::mayExist)
                .toList();
        Functions functions = new Functions(Functions.index(deployed, findings), properties, otherStacks, findings);

        List<Part> parts = new QueuesAndTopics(properties, otherStacks, functions, findings).read(application);
        Set<Key> taken = parts.stream().map(Part::key).collect(Collectors.toSet());
        List<Resource> mappings = application.ofType(Resource.MAPPING);
        parts.addAll(findings.reportEach(mappings, mapping -> functions.trigger(mapping, taken)));
        Set<Key> created = parts.stream().map(Part::key).collect(Collectors.toSet());
        KnownPolicies known = new KnownPolicies(parts);
        parts.addAll(findings.reportEach(templates, new Policies(created, known, findings)::read));
        List<TemplateResource> resources = new ArrayList<>();
        UnaryOperator<String> translate = translation.ofVariables(parts);
        deployed.forEach(function -> resources.add(Functions.toResource(function, translate)));
        Part.only(Part.Declared.class, parts).forEach(each -> resources.add(each.toResource()));

        Set<Resource> loaded = Collections.newSetFromMap(new IdentityHashMap<>());
        parts.stream()
                .filter(part -> !(part instanceof Part.Policy policy && policy.document() == null))
                .forEach(part -> loaded.add(part.source()));
        for (Resource resource : application.resources()) {
            if (resource.isNestedStack() && otherStacks.checkNestedStack(resource, templates)) {
                loaded.add(resource);
            }
        }
        if (templates.stream().anyMatch(template -> InvokePermissions.isOpaque(template, loaded))) {
            known.doubtAll();
        }
        List<Part> distinct = new RepeatedSubscriptions(translation).removeFrom(parts);
        Value queueFile = new QueueFileWriter(translation, findings).write(file, distinct);
        Set<BlockedRoute> blocked = new HashSet<>(new EncryptedQueues(translation, findings).blockedRoutes(parts));
        if (templates.stream().anyMatch(each -> each.usesMacro())) {
            blocked.clear(); // a macro may replace the key, so it only gets a warning
        }
        blocked.addAll(
                new InvokePermissions(application, exports, functions.byName()).blockedRoutes(parts, loaded, findings));
        warnOfUnknownKeys(file, givenKeys);
        templates.forEach(template -> Macros.warnOfAll(template, findings));
        templates.forEach(template -> new SourceScanner(template, created).warn(findings));
        String summary = summary(file, contents(created, distinct), loaded);
        return new Converted(queueFile, resources, known.routes(parts), blocked, summary, findings.warnings());
    }

    private void warnOfUnknownKeys(Location file, Set<String> givenKeys) {
        Set<String> unknown = new HashSet<>(givenKeys);
        application.templates().forEach(template -> template.knownKeys().forEach(unknown::remove));
        String subject = application.templates().size() == 1 ? "the template has no" : "no template has a";
        unknown.forEach(key -> findings.warn(file, subject + " parameter named " + key));
    }

    /** Says what the queue file has, such as {@code 2 queues, 1 topic}. */
    private static String contents(Set<Key> created, List<Part> parts) {
        List<Key> children = Part.only(Part.Child.class, parts).map(Part::key).toList();
        List<String> counts = Stream.of(
                        count(created, Kind.QUEUE, "queue"),
                        count(created, Kind.TOPIC, "topic"),
                        count(children, Kind.TOPIC, "subscription"),
                        count(created, Kind.FUNCTION, "function"),
                        count(children, Kind.FUNCTION, "trigger"))
                .filter(text -> !text.startsWith("0 "))
                .toList();
        return counts.isEmpty() ? "no queues or topics" : String.join(", ", counts);
    }

    private static String count(Collection<Key> keys, Kind kind, String noun) {
        long number = keys.stream().filter(key -> key.kind() == kind).count();
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private String summary(Location file, String contents, Set<Resource> loaded) {
        String files = application.templates().stream().map(Template::file).collect(Collectors.joining(", "));
        String skipped = application.resources().stream()
                .filter(resource -> !loaded.contains(resource))
                .filter(resource -> !resource.type().equals(Resource.PERMISSION)) // creates nothing, but is read
                .collect(Collectors.groupingBy(Resource::type, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(type -> type.getValue() + " " + type.getKey())
                .collect(Collectors.joining(", "));
        return "Loaded " + contents + " from "
                + ErrorMessages.abbreviate(files.isEmpty() ? file.file() : files)
                + (skipped.isEmpty() ? "" : ". Skipped " + ErrorMessages.abbreviate(skipped));
    }
}
