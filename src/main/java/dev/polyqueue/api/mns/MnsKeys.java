package dev.polyqueue.api.mns;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyFormat;
import dev.polyqueue.security.keys.KeySetting;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The format of the access keys for MNS. */
public final class MnsKeys implements KeyFormat<String> {

    public static final String BEAN = "mnsKeys";

    /**
     * The names of all operations that need a key. They are listed here because the keys file is read before the
     * controllers exist.
     */
    public static final List<String> ACTIONS = List.of(
            "BatchDeleteMessage",
            "BatchPeekMessage",
            "BatchReceiveMessage",
            "BatchSendMessage",
            "ChangeMessageVisibility",
            "CreateQueue",
            "CreateTopic",
            "DeleteMessage",
            "DeleteQueue",
            "DeleteTopic",
            "GetAccount",
            "GetAccountAttributes",
            "GetQueueAttributes",
            "GetSubscriptionAttributes",
            "GetTopicAttributes",
            "ListQueue",
            "ListSubscriptionByTopic",
            "ListTopic",
            "OpenService",
            "PeekMessage",
            "PublishMessage",
            "ReceiveMessage",
            "SendMessage",
            "SetAccountAttributes",
            "SetQueueAttributes",
            "SetSubscriptionAttributes",
            "SetTopicAttributes",
            "Subscribe",
            "TagResources",
            "Unsubscribe",
            "UntagResources");

    /** @throws dev.polyqueue.platform.settings.InvalidSettingException if an entry is incomplete or a duplicate */
    static Map<String, Key<String>> of(List<KeySetting> settings) {
        return KeySetting.read(MnsSettings.PREFIX + ".keys", settings, secret -> secret);
    }

    @Override
    public Provider provider() {
        return Provider.ALIBABA;
    }

    @Override
    public boolean isSecret(String secret, String text) {
        return MessageDigest.isEqual(text.getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String secret(String what, String text) {
        return KeySetting.checkSecret(what, text);
    }

    @Override
    public String accountRule() {
        return "1 to 20 digits";
    }

    @Override
    public boolean isAccount(String text) {
        return MnsSettings.isAccount(text);
    }

    @Override
    public String accountOf(String id, Environment environment) {
        return settings(environment).account();
    }

    @Override
    public List<String> actions() {
        return ACTIONS;
    }

    @Override
    public Map<String, Key<String>> inSettings(Environment environment) {
        return of(settings(environment).keys());
    }

    private static MnsSettings settings(Environment environment) {
        return Binder.get(environment).bindOrCreate(MnsSettings.PREFIX, MnsSettings.class);
    }
}
