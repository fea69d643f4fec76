package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.platform.spelling.Spelling;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.CdkManifest;
import dev.polyqueue.provisioning.TemplateConverter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Recognizes and converts CloudFormation's language, which SAM, the CDK and the Serverless Framework all use. */
public final class CloudFormationConverter implements TemplateConverter {

    /** A value in quotes, which {@code samconfig.toml} also escapes. */
    private static final Pattern QUOTED = Pattern.compile("\\\\\"([^\"]*)\\\\\"|\"([^\"]*+)\"|'([^']*+)'");

    private final boolean usesServerValues;

    public CloudFormationConverter() {
        this(true);
    }

    private CloudFormationConverter(boolean usesServerValues) {
        this.usesServerValues = usesServerValues;
    }

    @Override
    public TemplateConverter withoutServerValues() {
        return new CloudFormationConverter(false);
    }

    @Override
    public List<Converted> convert(
            List<Value> files,
            Map<String, String> parameters,
            Environment environment,
            AccountMapping accounts,
            Problems problems) {
        List<Converted> converted = new ArrayList<>();
        List<Value> application = new ArrayList<>();
        for (Value file : files) {
            if (isTemplate(file) || CdkManifest.isOne(file)) {
                application.add(file);
            } else if (file.at("service") != null) {
                problems.add(
                        file.location(),
                        "this is a Serverless Framework file. Run \"serverless package\", and use"
                                + " .serverless/cloudformation-template-update-stack.json instead");
            } else {
                converted.add(Converted.unchanged(file));
            }
        }
        if (!application.isEmpty()) {
            AwsSettings settings = Binder.get(environment).bindOrCreate(AwsSettings.PREFIX, AwsSettings.class);
            converted.add(convertTogether(application, parameters, settings, accounts, problems));
        }
        return converted;
    }

    private static boolean isTemplate(Value file) {
        return Stream.of("Resources", "AWSTemplateFormatVersion", "Transform").anyMatch(key -> file.at(key) != null)
                || (file.at("service") == null
                        && Value.members(file).keySet().stream().anyMatch(key -> Spelling.isAlike(key, "Resources")));
    }

    /** @param files templates, and the CDK's manifests */
    private Converted convertTogether(
            List<Value> files,
            Map<String, String> parameters,
            AwsSettings settings,
            AccountMapping accounts,
            Problems problems) {
        String account = Objects.requireNonNullElse(accounts.accountFor(settings.account(), true), settings.account());
        Map<String, String> supplied = new HashMap<>(usesServerValues ? settings.templateParameterValues() : Map.of());
        supplied.putAll(parameters);
        supplied.replaceAll((_, value) -> unquote(value));
        Location first = Location.of(files.getFirst().location().file());
        Findings findings = new Findings(problems);
        int before = problems.count();
        List<Value> templates =
                files.stream().filter(CloudFormationConverter::isTemplate).toList();
        templates.forEach(new TemplateChecker(findings)::check);
        Converted refused = Converted.unchanged(Value.of(first, Map.of()));
        if (problems.count() > before) {
            return refused; // every reference to a mistyped resource would get a misleading error
        }
        try {
            Exports exports = new Exports();
            Application application = new Application(
                    templates,
                    stacks(files, findings),
                    supplied,
                    exports,
                    new Deployment(account, settings.region()),
                    settings.account(),
                    findings);
            Converted converted;
            try {
                converted = new Conversion(application, exports, findings).run(first, parameters.keySet());
            } finally {
                // Falling back to a default would silently declare other things than a start does
                Set<String> ofServer = settings.templateParameterValues().keySet();
                application.templates().stream()
                        .flatMap(Template::knownKeys)
                        .filter(key -> ofServer.contains(key) && !supplied.containsKey(key))
                        .distinct()
                        .forEach(key -> problems.add(
                                first,
                                "the server's value of " + key
                                        + " may be a secret, so plan and apply do not use it."
                                        + " Give one with --parameters "
                                        + key + "=<value>"));
            }
            if (problems.count() == before) {
                return converted;
            }
        } catch (TemplateException e) {
            problems.add(e.location(), e.getMessage());
        } catch (StackOverflowError _) {
            problems.add(first, "the template is nested too deeply to be read");
        }
        return refused;
    }

    /** The stacks in the manifests, by the template's file. */
    private static Map<String, CdkManifest.Stack> stacks(List<Value> files, Findings findings) {
        Set<String> given = files.stream()
                .map(file -> CdkManifest.normalize(file.location().file()))
                .collect(Collectors.toSet());
        Map<String, CdkManifest.Stack> stacks = new HashMap<>();
        files.stream().filter(CdkManifest::isOne).map(CdkManifest::new).forEach(manifest -> {
            manifest.stacks()
                    .filter(stack -> given.contains(manifest.pathOf(stack.templateFile())))
                    .forEach(stack -> stacks.put(manifest.pathOf(stack.templateFile()), stack));
            manifest.stageDirectories()
                    .forEach(directory -> findings.warn(
                            directory.location(),
                            "stages are not loaded. To load this one, give its directory, "
                                    + manifest.pathOf(Value.text(directory))));
        });
        return stacks;
    }

    private static String unquote(String value) {
        Matcher quoted = QUOTED.matcher(value);
        return quoted.matches() ? quoted.replaceFirst("$1$2$3") : value;
    }
}
