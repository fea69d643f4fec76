package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.CdkManifest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** The templates that are loaded together. They share their exports, their physical names and one budget. */
final class Application {

    final List<Template> templates = new ArrayList<>();
    final Exports exports = new Exports();
    final Budget budget = new Budget();
    final Translation translation;

    /** Where something is reported that belongs to no single line: the first file. */
    final Location location;

    /** How many templates use each logical ID. */
    private final Map<String, Integer> idCounts = new HashMap<>();

    /**
     * @param stacks what the CDK's manifests say, by the template's file
     * @param supplied values for parameters, and for whatever else only a deployment knows
     */
    Application(
            Location location,
            List<Value> documents,
            Map<String, CdkManifest.Stack> stacks,
            Map<String, String> supplied,
            Translation translation) {
        this.location = location;
        this.translation = translation;
        List<String> files =
                documents.stream().map(document -> document.location().file()).toList();
        Set<String> names = new HashSet<>();
        for (Value document : documents) {
            String file = document.location().file();
            CdkManifest.Stack stack = stacks.get(CdkManifest.normalize(file));
            String name = stack != null ? stack.name() : files.size() > 1 ? stackName(file, files) : "";
            name = Template.shorten(name.replaceAll("[^\\w-]", "-"), Template.MAX_STACK_LENGTH);
            while (!names.add(name)) {
                name += "-" + (templates.size() + 1);
            }
            Template template = new Template(this, document, name, stack, supplied);
            templates.add(template);
            template.resources.keySet().forEach(id -> idCounts.merge(id, 1, Integer::sum));
        }
    }

    /** The file's name without extensions, or else the nearest directory that tells it from the other files. */
    private static String stackName(String file, List<String> files) {
        Set<String> taken = new HashSet<>(Set.of("", "template"));
        files.stream().filter(other -> !other.equals(file)).forEach(other -> taken.addAll(pathNames(other)));
        List<String> names = pathNames(file);
        return names.stream()
                .filter(name -> !taken.contains(name))
                .reduce((outer, inner) -> inner)
                .orElse(StringUtils.defaultIfEmpty(names.get(names.size() - 1), "stack"));
    }

    private static List<String> pathNames(String file) {
        return Stream.of(file.split("[/\\\\]", -1))
                .map(name -> StringUtils.substringBefore(name, '.'))
                .toList();
    }

    /** Whether several templates use a logical ID. */
    boolean isShared(String id) {
        return idCounts.getOrDefault(id, 0) > 1;
    }
}
