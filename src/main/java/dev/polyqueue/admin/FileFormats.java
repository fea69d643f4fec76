package dev.polyqueue.admin;

import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.aws.cloudformation.CloudFormationConverter;
import dev.polyqueue.api.aws.lambda.provisioning.LambdaSection;
import dev.polyqueue.api.aws.sns.provisioning.SnsSection;
import dev.polyqueue.api.aws.sqs.provisioning.SqsSection;
import dev.polyqueue.api.mns.MnsKeys;
import dev.polyqueue.api.mns.provisioning.MnsSection;
import dev.polyqueue.api.oci.OciKeys;
import dev.polyqueue.api.oci.provisioning.OciSection;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.QueueFiles;
import dev.polyqueue.security.keys.KeysFile;
import java.util.List;
import java.util.Map;

/** Puts the APIs' sections together into the files that a start and {@code validate} read. */
public final class FileFormats {

    private FileFormats() {}

    public static KeysFile keysFile() {
        return new KeysFile(List.of(new AwsKeys(), new OciKeys(), new MnsKeys()));
    }

    /** @param elasticMq the queues converted from ElasticMQ's configuration, by the name of their source */
    public static QueueFiles queueFiles(Map<String, Value> elasticMq) {
        return new QueueFiles(
                List.of(
                        new SqsSection(),
                        new LambdaSection(), // before SNS, which discards messages for an unknown function
                        new SnsSection(),
                        new OciSection(),
                        new MnsSection()),
                new CloudFormationConverter(),
                elasticMq);
    }
}
