package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.CdkManifest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** The templates that are loaded together. They share their exports, their physical names and one budget. */
final class Application {

    private final List<Template> templates = new ArrayList<>();
    private final Translation translation;

    /** How many templates use each logical ID. */
    private final Map<String, Integer> idCounts = new HashMap<>();

    /**
     * @param stacks what the CDK's manifests say, by the template's file
     * @param supplied values for parameters, and for whatever else only a deployment knows
     */
    Application(
            List<Value> documents,
            Map<String, CdkManifest.Stack> stacks,
            Map<String, String> supplied,
            Exports exports,
            Deployment test,
            String defaultAccount,
            Findings findings) {
        Budget budget = new Budget();
        List<Deployment> deployments = new ArrayList<>();
        List<String> files =
                documents.stream().map(document -> document.location().file()).toList();
        Set<String> names = new HashSet<>();
        for (Value document : documents) {
            String file = document.location().file();
            CdkManifest.Stack stack = stacks.get(CdkManifest.normalize(file));
            String givenName = stack != null ? stack.name() : files.size() > 1 ? stackName(file, files) : "";
            String name = Template.shorten(givenName.replaceAll("[^\\w-]", "-"), Template.MAX_STACK_LENGTH);
            while (!names.add(name)) {
                name += "-" + (templates.size() + 1);
            }
            Deployment synthesized = stack == null
                    ? test
                    : new Deployment(
                            Objects.toString(stack.account(), test.account()),
                            Objects.toString(stack.region(), test.region()));
            Template template = new Template(this, budget, exports, document, name, givenName, synthesized, supplied);
            templates.add(template);
            deployments.add(synthesized); // the CDK has written it out, whatever a test supplies
            deployments.add(template.deployment());
        }
        this.translation = new Translation(test, defaultAccount, deployments);
        templates.forEach(template -> template.addDerivedResources(findings));
        resources().forEach(resource -> idCounts.merge(resource.id(), 1, Integer::sum));
    }

    /** The file's name without extensions, or else the nearest directory that tells it from the other files. */
    private static String stackName(String file, List<String> files) {
        Set<String> taken = new HashSet<>(Set.of("", "template"));
        files.stream().filter(other -> !other.equals(file)).forEach(other -> taken.addAll(pathNames(other)));
        List<String> names = pathNames(file);
        return names.stream()
                .filter(name -> !taken.contains(name))
                .reduce((_, inner) -> inner)
                .orElse(StringUtils.defaultIfEmpty(names.getLast(), "stack"));
    }

    private static List<String> pathNames(String file) {
        return Stream.of(file.split("[/\\\\]", -1))
                .map(name -> StringUtils.substringBefore(name, '.'))
                .toList();
    }

    List<Template> templates() {
        return List.copyOf(templates);
    }

    Translation translation() {
        return translation;
    }

    List<Resource> resources() {
        return templates.stream().flatMap(each -> each.resources().stream()).toList();
    }

    List<Resource> ofType(String... types) {
        return templates.stream().flatMap(each -> each.ofType(types).stream()).toList();
    }

    boolean isSharedParameter(String name) {
        return templates.stream().filter(each -> each.parameter(name) != null).count() > 1;
    }

    /** Whether several templates use a logical ID. */
    boolean isShared(String id) {
        return idCounts.getOrDefault(id, 0) > 1;
    }
}
