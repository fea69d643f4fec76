package dev.polyqueue.provisioning;

import dev.polyqueue.platform.yaml.Value;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@code manifest.json} of a {@code cdk.out} directory, which lists its stacks. Reads no files. */
public record CdkManifest(Value document) {

    static final String FILE = "manifest.json";

    private static final Pattern ENVIRONMENT =
            Pattern.compile("aws://(?:([0-9]{12})|unknown-account)/(?:unknown-region|([a-z0-9-]{1,63}))");

    /**
     * A stack of the application.
     *
     * @param templateFile relative to the manifest
     * @param account null if the stack can be deployed to any, like {@code region}
     */
    public record Stack(
            String name,
            String templateFile,
            @Nullable String account,
            @Nullable String region) {}

    /** Whether a file is a manifest. */
    public static boolean isOne(Value file) {
        return file.at("version") != null && file.at("artifacts") != null;
    }

    /** The stacks, without nested ones and those of stages. */
    public Stream<Stack> stacks() {
        return artifacts("aws:cloudformation:stack").map(artifact -> {
            Value stack = artifact.getValue();
            String name = Value.text(stack.at("properties", "stackName"));
            Matcher environment = ENVIRONMENT.matcher(Value.text(stack.at("environment")));
            boolean isKnown = environment.matches();
            return new Stack(
                    name.isEmpty() ? artifact.getKey() : name,
                    Value.text(stack.at("properties", "templateFile")),
                    isKnown ? environment.group(1) : null,
                    isKnown ? environment.group(2) : null);
        });
    }

    /** The directories of the stages, each of which has its own manifest. */
    public Stream<Value> stageDirectories() {
        return artifacts("cdk:cloud-assembly")
                .flatMap(stage -> Stream.ofNullable(stage.getValue().at("properties", "directoryName")));
    }

    private Stream<Map.Entry<String, Value>> artifacts(String type) {
        return Value.members(document.at("artifacts")).entrySet().stream()
                .filter(artifact -> Value.text(artifact.getValue().at("type")).equals(type));
    }

    /** The normalized path of a file beside the manifest. */
    public String pathOf(String file) {
        String own = normalize(document.location().file());
        return own.substring(0, own.lastIndexOf('/') + 1) + file;
    }

    /** A path with forward slashes, whichever system it is from. */
    public static String normalize(String path) {
        return path.replace('\\', '/');
    }
}
