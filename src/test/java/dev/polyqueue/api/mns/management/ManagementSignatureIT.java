package dev.polyqueue.api.mns.management;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.mns.conformance.RawMns;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ManagementSignatureIT {

    @Test
    @Contract(value = "M3", evidence = Evidence.ASSUMED)
    void aRequestNeedsASignatureAndACurrentTime() {
        RawMns http = new RawMns(SharedServer.SIGNED.get().url());
        String list = "/?Version=2022-01-19&Action=ListQueue";
        String signed = list + "&AccessKeyId=AKID&Signature=x&Timestamp=";
        Instant now = Instant.now();

        Map.of(
                        list,
                        "MissingAccessKeyId",
                        signed + "yesterday",
                        "InvalidTimeStamp.Format",
                        signed + now.minus(Duration.ofMinutes(16)),
                        "InvalidTimeStamp.Expired",
                        signed + now.plus(Duration.ofMinutes(20)),
                        "InvalidTimeStamp.Expired",
                        signed + now.minus(Duration.ofMinutes(10)),
                        "SignatureDoesNotMatch")
                .forEach((target, code) ->
                        assertThat(http.send(http.bare(target)).body()).contains("\"Code\":\"" + code + "\""));
    }
}
