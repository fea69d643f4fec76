package dev.polyqueue.security.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.mns.MnsKeys;
import dev.polyqueue.api.oci.OciKeys;
import dev.polyqueue.platform.settings.BadSetting;
import dev.polyqueue.platform.web.ApiDescription;
import dev.polyqueue.api.aws.sqs.SqsKeys;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;

class KeysFileIT {

    private static final String TWO_APIS = """
            sqs:
              - id: AKIDORDERS
                secret: hush
                name: orders
                account: "000000000042"
                actions: [SendMessage, Get*]
                queues: [orders-*]
            mns:
              - id: LTAI
                secretFile: secrets/mns
            """;

    @TempDir
    private Path directory;

    private final List<KeyFormat<?>> formats = List.of(new SqsKeys(), new OciKeys(), new MnsKeys());
    private final KeysFile keysFile = new KeysFile(formats);
    private final GenericApplicationContext context = new GenericApplicationContext();

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("keys.yaml"), text);
    }

    private void start(String text, String... settings) throws IOException {
        Map<String, Object> all = new HashMap<>();
        all.put("polyqueue.keys-file", write(text).toString());
        for (String setting : settings) {
            all.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", all));
        keysFile.initialize(context);
        context.refresh();
    }

    private Keys<?> keys(String api) {
        return context.getBean(api + "Keys", Keys.class);
    }

    /** The first call notices a change, and the second one that the file is complete. */
    private void refresh() {
        keysFile.refresh();
        keysFile.refresh();
    }

    @Test
    void aKeyHasTheSecretTheAccountAndTheRightsOfItsEntry() throws IOException {
        Files.createDirectory(directory.resolve("secrets"));
        Files.writeString(directory.resolve("secrets/mns"), "from a file\n");
        start(TWO_APIS);

        Key<?> orders = keys("sqs").find("AKIDORDERS");
        assertThat(orders.name()).isEqualTo("orders");
        assertThat(orders.account()).isEqualTo("000000000042");
        assertThat(orders.rights().allowsAction("GetQueueUrl")).isTrue();
        assertThat(orders.rights().allowsAction("DeleteQueue")).isFalse();
        assertThat(orders.rights().allowsQueue("orders-eu")).isTrue();
        assertThat(orders.rights().allowsQueue("bills")).isFalse();
        assertThat(keys("mns").find("LTAI").secret()).isEqualTo("from a file");
        assertThat(keys("mns").find("LTAI").rights().allowsQueue("bills")).isTrue();
        assertThat(keys("oci").areRequired()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "sqs: [{id: A, secert: hush}]|:1:15: unknown key \"secert\"; did you mean \"secret\"?",
                "sqs: [{id: A}]|:1:7: a key requires either secret or secretFile",
                "sqs: [{secret: hush}]|:1:7: a key requires the key id",
                "sqs: [{id: A, secret: hush, account: 12}]|:1:38: account must be 12 digits",
                "sqs: [{id: A, secret: hush, actions: [Sned*]}]|:1:38: no action of SQS matches \"Sned*\". They are AddPermission,",
                "sqs: [{id: A, secret: hush, queues: x}]|:1:37: queues must be a list, not a single value",
                "sqs: [{id: A, secret: hush}, {id: A, secret: hush}]|:1:30: the key A is already in line 1",
                "sqs: [{id: A, secret: *hush}]|:1:23: not valid YAML: put texts with special characters in quotation marks",
                "sqs: [hush]|:1:7: a key must be a mapping, not a single value",
                "sqs: {A: hush}|:1:6: sqs must be a list, not a mapping",
                "sqs: [{id: A, secretFile: none}]|:1:27: there is no readable file none",
                "oci: [{id: t/u/f, publicKey: hush}]|:1:30: publicKey does not contain a complete PEM block",
                "oci: [{id: t/u/f, publicKey: hush, account: x}]|:1:36: unknown key \"account\"",
                "aws: []|:1:1: unknown key \"aws\"; did you mean \"sqs\"?",
                "# nothing|: there are no keys. List them under sqs, oci, mns",
            })
    void mistakesAreToldWithTheirPlaceAndWithoutSecrets(String text, String message) {
        assertThatThrownBy(() -> start(text))
                .isInstanceOf(BadSetting.class)
                .hasMessageStartingWith("polyqueue.keys-file: ")
                .hasMessageContaining("keys.yaml" + message)
                .hasMessageNotContaining("hush");
    }

    @Test
    void aMissingFileIsNamed() {
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("test", Map.of("polyqueue.keys-file", "none.yaml")));

        assertThatThrownBy(() -> keysFile.initialize(context))
                .hasMessageStartingWith("polyqueue.keys-file is none.yaml, but there is no such file in ");
    }

    @Test
    void changesApplyWithoutARestartAndMistakesChangeNothing() throws IOException {
        start("sqs: [{id: A, secret: one}]");

        write("sqs: [{id: A, secret: one}, {id: B, secretFile: b}]");
        refresh();
        assertThat(keys("sqs").find("B")).as("a key whose file is missing").isNull();
        assertThat(keys("sqs").find("A")).isNotNull();

        Files.writeString(directory.resolve("b"), "two");
        refresh();
        assertThat(keys("sqs").find("B")).isNotNull();

        write("sqs: [{id: B, secretFile: b}]");
        refresh();
        assertThat(keys("sqs").find("A")).as("a revoked key").isNull();
    }

    /** Otherwise a file that was emptied by mistake would open the server to everyone. */
    @Test
    void anApiThatRequiresSignaturesIsNotOpenedByAChange() throws IOException {
        start("sqs: [{id: A, secret: one}]\nmns: [{id: B, secret: two}]");

        write("mns: [{id: B, secret: two}]");
        refresh();
        assertThat(keys("sqs").find("A")).isNotNull();

        write("sqs: []\nmns: [{id: B, secret: two}]");
        refresh();
        assertThat(keys("sqs").find("A")).isNull();
        assertThat(keys("sqs").areRequired()).isTrue();
    }

    @Test
    void keysInSettingsAreKeptAndTheFileCanRestrictThem() throws IOException {
        start(
                "mns: [{id: A, secret: two, queues: [a]}]",
                "polyqueue.mns.keys[0].id=A",
                "polyqueue.mns.keys[0].secret=one",
                "polyqueue.mns.keys[1].id=B",
                "polyqueue.mns.keys[1].secret=one");

        assertThat(keys("mns").find("A").secret()).isEqualTo("two");
        assertThat(keys("mns").find("A").rights().allowsQueue("b")).isFalse();
        assertThat(keys("mns").find("B").secret()).isEqualTo("one");

        write("sqs: []");
        refresh();
        assertThat(keys("mns").find("A").secret()).as("without the entry").isEqualTo("one");
    }

    @Test
    void everyActionOfEachApiCanBeAllowed() {
        assertThat(formats)
                .allSatisfy(format -> assertThat(format.actions())
                        .containsExactlyInAnyOrderElementsOf(TestServer.shared()
                                .bean(format.section() + "Description", ApiDescription.class)
                                .actions()));
    }

    @Test
    void theDocumentedExampleIsCorrectButForItsMissingFiles() throws IOException {
        String page = Files.readString(Path.of("docs", "access-control.md"));
        int begin = page.indexOf("```yaml\n") + "```yaml\n".length();

        assertThatThrownBy(() -> start(page.substring(begin, page.indexOf("```", begin))))
                .hasMessageStartingWith("polyqueue.keys-file: 2 mistakes in ")
                .hasMessageContaining("there is no readable file /run/secrets/reports")
                .hasMessageContaining("there is no readable file orders.pem");
    }
}
