package dev.polyqueue.junit;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.PropertySource;

/**
 * Exposes the account as Spring properties that the application's own can refer to, as in {@code
 * billing.endpoint=${polyqueue.endpoint}}. Values are computed on demand.
 */
final class AccountPropertySource extends PropertySource<Polyqueue> {

    private static final String QUEUE_URL = "polyqueue.queue-url.";
    private static final String QUEUE_ID = "polyqueue.queue-id.";
    private static final Pattern CONSUMER_GROUP_ID = Pattern.compile("polyqueue\\.consumer-group-id\\.(.+?)/(.+)");

    AccountPropertySource(Polyqueue account) {
        super("polyqueue", account);
    }

    @Override
    public @Nullable Object getProperty(String name) {
        Polyqueue account = getSource();
        if (name.startsWith(QUEUE_URL)) {
            return account.queueUrl(name.substring(QUEUE_URL.length()));
        }
        if (name.startsWith(QUEUE_ID)) {
            return account.queueId(name.substring(QUEUE_ID.length()));
        }
        Matcher group = CONSUMER_GROUP_ID.matcher(name);
        if (group.matches()) {
            return account.consumerGroupId(group.group(1), group.group(2));
        }
        return switch (name) {
            case "polyqueue.endpoint", "spring.cloud.aws.sqs.endpoint", "spring.cloud.aws.sns.endpoint" ->
                account.endpoint().toString();
            case "polyqueue.region", "spring.cloud.aws.sqs.region", "spring.cloud.aws.sns.region" -> account.region();
            case "polyqueue.access-key-id" -> account.accessKeyId();
            case "polyqueue.secret-access-key" -> account.secretAccessKey();
            case "polyqueue.tenancy-id" -> account.tenancyId();
            case "polyqueue.oci-config-file", "spring.cloud.oci.config.file" ->
                account.ociConfigFile().toString();
            case "spring.cloud.oci.config.type" -> "FILE";
            case "spring.cloud.oci.config.profile" -> "DEFAULT";
            default -> null;
        };
    }
}
