package dev.polyqueue.api.oci;

import dev.polyqueue.api.oci.auth.SigningKeys;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyFormat;
import java.security.PublicKey;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The format of the keys for OCI Queue. They have no account of their own: all use the default one. */
public final class OciKeys implements KeyFormat<PublicKey> {

    public static final String BEAN = "ociKeys";

    private static final List<String> ACTIONS = List.of(
            "ChangeQueueCompartment",
            "CreateConsumerGroup",
            "CreateQueue",
            "DeleteConsumerGroup",
            "DeleteMessage",
            "DeleteMessages",
            "DeleteQueue",
            "GetConsumerGroup",
            "GetMessages",
            "GetQueue",
            "GetStats",
            "GetWorkRequest",
            "ListChannels",
            "ListConsumerGroups",
            "ListQueues",
            "ListWorkRequestErrors",
            "ListWorkRequestLogs",
            "ListWorkRequests",
            "PurgeQueue",
            "PutMessages",
            "UpdateConsumerGroup",
            "UpdateMessage",
            "UpdateMessages",
            "UpdateQueue");

    @Override
    public String api() {
        return "OCI Queue";
    }

    @Override
    public Provider provider() {
        return Provider.OCI;
    }

    @Override
    public String secretName() {
        return "publicKey";
    }

    @Override
    public PublicKey secret(String what, String text) {
        return SigningKeys.parse(what, text);
    }

    @Override
    public List<String> actions() {
        return ACTIONS;
    }

    @Override
    public Map<String, Key<PublicKey>> inSettings(Environment environment) {
        return SigningKeys.of(Binder.get(environment)
                .bindOrCreate(OciSettings.PREFIX, OciSettings.class)
                .keys());
    }
}
