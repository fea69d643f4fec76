package dev.polyqueue.api.mns.conformance.older;

import com.aliyun.mns.client.CloudAccount;
import com.aliyun.mns.client.MNSClient;
import dev.polyqueue.api.mns.conformance.EveryTopicOperationIT;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.Slow;
import java.util.stream.Stream;

/** Every operation on topics with version 1.4.0 of the SDK. */
@Contract(
        value = {"1.2", "7"},
        evidence = Evidence.OBSERVED)
@Slow
class OlderTopicIT extends EveryTopicOperationIT {

    /** Created through reflection, because the newer version has another constructor. */
    public static Stream<MNSClient> clients() {
        try {
            return Stream.of(CloudAccount.class
                    .getConstructor(String.class, String.class, String.class)
                    .newInstance("AKID", "SECRET", url())
                    .getMNSClient());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
