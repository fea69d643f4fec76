package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.TemplateConverter;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Recognizes and converts CloudFormation's language, which SAM, the CDK and the Serverless Framework all use. */
public final class CloudFormationConverter implements TemplateConverter {

    @Override
    public Converted convert(
            Value file,
            Map<String, String> parameters,
            Environment environment,
            AccountMapping accounts,
            Problems problems) {
        if (Stream.of("Resources", "AWSTemplateFormatVersion", "Transform").anyMatch(key -> file.at(key) != null)) {
            AwsSettings settings = Binder.get(environment).bindOrCreate(AwsSettings.PREFIX, AwsSettings.class);
            String account =
                    Objects.requireNonNullElse(accounts.accountFor(settings.account(), true), settings.account());
            Map<String, String> supplied = new HashMap<>(settings.templateParameterValues());
            supplied.putAll(parameters);
            int before = problems.count();
            try {
                Template template = new Template(file, account, settings.region(), supplied);
                Converted converted = new Conversion(template, settings.account(), problems)
                        .run(Location.of(file.location().file()), parameters.keySet());
                if (problems.count() == before) {
                    return converted;
                }
            } catch (TemplateException e) {
                problems.add(e.location, e.getMessage());
            } catch (StackOverflowError deep) {
                problems.add(file.location(), "the template is nested too deeply to be read");
            }
        } else if (file.at("service") != null) {
            problems.add(
                    file.location(),
                    "this is a Serverless Framework file. Run \"serverless package\", and use"
                            + " .serverless/cloudformation-template-update-stack.json instead");
        } else {
            return Converted.unchanged(file);
        }
        return Converted.unchanged(Value.of(file.location(), Map.of()));
    }
}
