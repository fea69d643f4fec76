package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.action.LambdaActions;
import dev.polyqueue.api.aws.action.SnsActions;
import dev.polyqueue.api.aws.action.SqsPermissions;
import dev.polyqueue.api.aws.auth.SigningSecret;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyFormat;
import dev.polyqueue.security.keys.KeySetting;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The format of the access keys for SQS, SNS and Lambda. */
public final class AwsKeys implements KeyFormat<SigningSecret> {

    /** Named after the section of the keys file. */
    public static final String BEAN = "sqsKeys";

    private static final List<String> ACTIONS = Stream.of(
                    List.of("ChangeMessageVisibilityBatch", "DeleteMessageBatch", "SendMessageBatch"),
                    SqsPermissions.GRANTABLE,
                    SqsPermissions.OWNER_ONLY,
                    SnsActions.SUPPORTED,
                    LambdaActions.SUPPORTED)
            .flatMap(Collection::stream)
            .distinct()
            .sorted()
            .toList();

    /** @throws dev.polyqueue.platform.settings.InvalidSettingException if an entry is incomplete or a duplicate */
    static Map<String, Key<SigningSecret>> of(List<KeySetting> settings) {
        return KeySetting.read(AwsSettings.PREFIX + ".keys", settings, SigningSecret::new);
    }

    @Override
    public Provider provider() {
        return Provider.AWS;
    }

    @Override
    public SigningSecret secret(String what, String text) {
        return new SigningSecret(KeySetting.checkSecret(what, text));
    }

    @Override
    public boolean isSecret(SigningSecret secret, String text) {
        return secret.is(text);
    }

    @Override
    public String accountRule() {
        return "12 digits";
    }

    @Override
    public boolean isAccount(String text) {
        return AwsSettings.isAccount(text);
    }

    @Override
    public String accountOf(String id, Environment environment) {
        return settings(environment).accountOf(id);
    }

    @Override
    public List<String> actions() {
        return ACTIONS;
    }

    @Override
    public Map<String, Key<SigningSecret>> inSettings(Environment environment) {
        return of(settings(environment).keys());
    }

    private static AwsSettings settings(Environment environment) {
        return Binder.get(environment).bindOrCreate(AwsSettings.PREFIX, AwsSettings.class);
    }
}
