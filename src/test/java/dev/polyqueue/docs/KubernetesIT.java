package dev.polyqueue.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.mns.MnsKeys;
import dev.polyqueue.api.oci.OciKeys;
import dev.polyqueue.security.keys.KeyRing;
import dev.polyqueue.security.keys.KeysFile;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the manifests in {@code docs/operations/kubernetes} as far as that is possible without a cluster. */
class KubernetesIT {

    private static final String CONTAINER = "/spec/template/spec/containers/0";

    @Test
    void theContainerHasOnlySettingsThatExist() throws IOException {
        String settings = Files.readString(Path.of("docs/operations/configuration.md"));

        assertThat(deployment().at(CONTAINER + "/env"))
                .isNotEmpty()
                .allSatisfy(variable ->
                        assertThat(settings).contains("`" + variable.get("name").stringValue() + "`"));
    }

    /** A mount with {@code subPath} would never see a key's removal. */
    @Test
    void theManifestMountsAKeysFileThatAdmitsNobodyUntilItIsEdited(@TempDir Path directory) throws IOException {
        JsonNode mount = named("keys", deployment().at(CONTAINER + "/volumeMounts"));
        JsonNode volume = named("keys", deployment().at("/spec/template/spec/volumes"));
        JsonNode variable = named("POLYQUEUE_KEYS_FILE", deployment().at(CONTAINER + "/env"));
        assertThat(mount.has("subPath")).isFalse();
        assertThat(volume.at("/secret/secretName")).isEqualTo(manifest("Secret").at("/metadata/name"));
        assertThat(variable.get("value").stringValue())
                .isEqualTo(mount.get("mountPath").stringValue() + "/keys.yaml");

        String keys = manifest("Secret").at("/stringData/keys.yaml").stringValue();
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            TestPropertyValues.of("polyqueue.keys-file=" + Files.writeString(directory.resolve("keys.yaml"), keys))
                    .applyTo(context);
            new KeysFile(List.of(new AwsKeys(), new OciKeys(), new MnsKeys())).initialize(context);
            context.refresh();

            assertThat(context.getBeansOfType(KeyRing.class).values())
                    .hasSize(3)
                    .allMatch(KeyRing::areRequired);
        }
    }

    private static JsonNode named(String name, JsonNode list) {
        return list.valueStream()
                .filter(item -> item.get("name").stringValue().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theProbesOfAHealthyServerSucceed() throws IOException {
        JsonNode container = deployment().at(CONTAINER);

        for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
            String path = container.get(probe).at("/httpGet/path").stringValue();
            assertThat(Http.get(TestServer.shared().url() + path).statusCode())
                    .as(path)
                    .isEqualTo(200);
        }
    }

    @Test
    void theStartupProbeOutlastsAMigration() throws Exception {
        JsonNode probe = deployment().at(CONTAINER + "/startupProbe");
        long seconds = probe.get("periodSeconds").asLong()
                * probe.get("failureThreshold").asLong();
        Duration migration = (Duration) ReflectionTestUtils.getField(
                Class.forName("dev.polyqueue.platform.database.SchemaMigration"), "TIMEOUT");

        assertThat(Duration.ofSeconds(seconds)).isGreaterThan(migration);
        assertThat(deployment().at("/spec/progressDeadlineSeconds").asLong()).isGreaterThan(seconds);
    }

    @Test
    void theServiceAndTheDisruptionBudgetSelectThePods() throws IOException {
        JsonNode labels = deployment().at("/spec/template/metadata/labels");

        assertThat(manifest("Service").at("/spec/selector")).isEqualTo(labels);
        assertThat(manifest("PodDisruptionBudget").at("/spec/selector/matchLabels"))
                .isEqualTo(labels);
        assertThat(deployment().at("/spec/selector/matchLabels")).isEqualTo(labels);
    }

    private static JsonNode deployment() throws IOException {
        return manifest("Deployment");
    }

    private static JsonNode manifest(String kind) throws IOException {
        Iterable<Object> documents =
                new Yaml().loadAll(Files.readString(Path.of("docs/operations/kubernetes/polyqueue.yml")));
        Stream<JsonNode> manifests = StreamSupport.stream(documents.spliterator(), false)
                .map(document -> new JsonMapper().valueToTree((Map<?, ?>) document));
        return manifests
                .filter(manifest -> kind.equals(manifest.get("kind").stringValue()))
                .findFirst()
                .orElseThrow();
    }
}
