package dev.polyqueue.security.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.ActionCatalog;
import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.mns.MnsKeys;
import dev.polyqueue.api.oci.OciKeys;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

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

    private final List<KeyFormat<?>> formats = List.of(new AwsKeys(), new OciKeys(), new MnsKeys());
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

    private KeyRing<?> keys(String api) {
        return context.getBean(api + "Keys", KeyRing.class);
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
        assertThat(keys("oci").areRequired()).as("an API without a section").isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "sqs: [{id: A, secert: hush}]|:1:15: unknown key \"secert\"; did you mean \"secret\"?",
                "sqs: [{id: A}]|:1:7: a key requires either secret or secretFile",
                "sqs: [{secret: hush}]|:1:7: a key requires the key \"id\"",
                "sqs: [{id: A, secret: hush, account: 12}]|:1:38: account must be 12 digits",
                "sqs: [{id: A, secret: hush, actions: [Sned*]}]|:1:38: no SQS action matches \"Sned*\". Valid actions are AddPermission,",
                "sqs: [{id: A, secret: hush, queues: x}]|:1:37: queues must be a list, not a single value",
                "sqs: [{id: A, secret: hush}, {id: A, secret: hush}]|:1:30: the key A is already declared on line 1",
                "sqs: [{id: A, secret: *hush}]|:1:23: not valid YAML: put values with special characters in quotation marks",
                "sqs: [&a {<<: *a, secret: hush}]|:1:7: this alias refers to itself",
                "sqs: [hush]|:1:7: a key must be a mapping, not a single value",
                "sqs: {A: hush}|:1:6: sqs must be a list, not a mapping",
                "sqs: [{id: A, secretFile: none}]|:1:27: there is no readable file none",
                "oci: [{id: t/u/f, publicKey: hush}]|:1:30: publicKey does not contain a complete PEM block",
                "oci: [{id: t/u/f, publicKey: hush, account: x}]|:1:36: unknown key \"account\"",
                "aws: []|:1:1: unknown key \"aws\"; did you mean \"sqs\"?",
                "sqs: opne|:1:6: sqs must be a list, not a single value",
                "users: [{name: a, passwordHash: hush, role: viewer}]|:1:33: passwordHash must be a bcrypt hash",
                "users: [{name: a, password: hush, role: viewer}]|:1:19: unknown key \"password\"; did you mean \"passwordHash\"?",
                "users: [{name: a, role: hush}]|:1:25: role must be viewer or operator",
                "sqs: [{id: A, secret: \u201chush\u201d}]|:1:23: this has a curly quotation mark",
                "users: [{name: Zoe\u0308}]|:1:16: name has an accent that is a separate character",
                "users: [{name: a b}]|:1:16: name must be at most 128 letters",
                "users: [{name: a}]|:1:9: a user requires the key \"role\"",
            })
    void mistakesAreReportedWithTheirPositionAndWithoutSecrets(String text, String message) {
        assertThatThrownBy(() -> start(text))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageStartingWith("polyqueue.keys-file: ")
                .hasMessageContaining("keys.yaml" + message)
                .hasMessageNotContaining("hush");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void theFilesMayBeSavedAsWindowsDoes(String encoding) throws IOException {
        Charset charset = Charset.forName(encoding);
        Files.writeString(directory.resolve("secret"), "\uFEFFZoë's secret \r\n", charset);
        String text = "\uFEFFmns:\r\n- {id: A, secretFile: secret}\r\n- {id: B, secret: ' b '}\r\n"
                + "- id: C\r\n  secret: |\r\n    c\r\n";
        Path saved = Files.writeString(directory.resolve("saved.yaml"), text, charset);
        start("", "polyqueue.keys-file=" + saved);

        assertThat(keys("mns").find("A").secret()).isEqualTo("Zoë's secret");
        assertThat(keys("mns").find("B").secret()).isEqualTo(" b ");
        assertThat(keys("mns").find("C").secret()).isEqualTo("c");
    }

    @ParameterizedTest
    @CsvSource({"Zoë, windows-1252, secret is not valid UTF-8", "hush, UTF-16LE, UTF-16 without a byte order mark"})
    void aSecretInAnUnknownEncodingIsRefused(String secret, String encoding, String message) throws IOException {
        Files.writeString(directory.resolve("secret"), secret, Charset.forName(encoding));
        assertThatThrownBy(() -> start("sqs: [{id: A, secretFile: secret}]")).hasMessageContaining(message);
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
    void changesApplyWithoutARestartAndAFaultyKeyIsNotAdded() throws IOException {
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

    /** Each edit removes the key GONE and the user gone, and makes a mistake that concerns the key A. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sqs: [{id: A, secert: new, queues: [a]}]",
                "sqs: [{id: A, secret: new, queus: [a]}]",
                "sqs: [{id: A, secret: new, actions: [Sned]}]",
                "sqs: [{id: A, secretFile: missing}]",
                "sqs: [{idd: A, secret: new, name: GONE}]",
                "sqs: [{id: A, secret: new}, {id: A, secret: newer}]",
                "sqs: [{id: A, secret: new, secret: newer}]",
                "sqs: [{id: A, secret: new, id: B}]",
                "sqs: {id: A, secret: new}",
                "sqss: [{id: A, secret: new}]",
                "sqs: [{id: A, secret: new}]\nsqs: []",
                "sqs: [{id: A}]\nrevoked: [{id: GONE, secret: old}]",
                "sqs: [{id: A}, {secret: old}, GONE]",
                "sqs:\n  - id: A\n    secret: old\n  - queues: [a]",
                "sqs:\n  - id: A\n    secret: old\nqueues: [a]",
                "sqs: [{id: A, secret: old, secret: new, name: gone}]\nmns: [{id: GONE, secret: old}]"
            })
    void removalsApplyDespiteAMistakeAndTheFaultyEntryKeepsItsPreviousVersion(String keys) throws IOException {
        start("sqs: [{id: A, secret: old, queues: [a]}, {id: GONE, secret: old}]\n" + TestUsers.YAML
                + TestUsers.entry("gone", "viewer"));

        Key<?> previous = keys("sqs").find("A");

        write(keys + "\n" + TestUsers.YAML);
        refresh();

        assertThat(keys("sqs").find("GONE")).isNull();
        assertThat(users().find("gone")).isEmpty();
        assertThat(keys("sqs").find("A")).isEqualTo(previous);
        assertThat(keys("sqs").find("B")).isNull();
        assertThat(users().find(TestUsers.VIEWER)).isPresent();
    }

    @Test
    void correctEntriesApplyBesideAFaultyUser() throws IOException {
        start("mns: open\nsqs: [{id: A, secret: old}]\n" + TestUsers.YAML);

        write("sqs: [{id: A, secret: new, name: new}]\nusers:\n" + TestUsers.entry(TestUsers.OPERATOR, "viewer")
                + TestUsers.entry(TestUsers.VIEWER, "operater") + TestUsers.entry("new", "operater"));
        refresh();

        assertThat(keys("sqs").find("A").name()).isEqualTo("new");
        assertThat(keys("mns").areRequired()).isTrue();
        assertThat(users().find(TestUsers.OPERATOR)).map(UserEntry::role).contains(Role.VIEWER);
        assertThat(users().find(TestUsers.VIEWER)).map(UserEntry::role).contains(Role.VIEWER);
        assertThat(users().find("new")).isEmpty();
    }

    @Test
    void aSecretIsReplacedBesideAKeyWithoutAnIdAndAnUnknownSection() throws IOException {
        start("sqs: [{id: A, secret: old}, {id: B, secret: old}]");

        write("sqs: [{id: A, secret: new, name: first}, {secret: new}, {id: B, secret: new, name: last}]\nnotes: x");
        refresh();

        assertThat(keys("sqs").find("A").name()).isEqualTo("first");
        assertThat(keys("sqs").find("B").name()).isEqualTo("last");
    }

    @Test
    void aFileWithADuplicateKeyClosesAnApiButOpensNone() throws IOException {
        start("mns: open\noci: open", "polyqueue.aws.keys[0].id=A", "polyqueue.aws.keys[0].secret=one");

        write("oci: open\nsqs: open\nusers: []\nusers: []");
        refresh();

        assertThat(keysFile.apis()).map(KeyRing::areRequired).containsExactly(true, false, true);
        assertThat(keys("sqs").find("A")).as("a key in the settings").isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqs: [", "sqs: [&base {<<: *base}]"})
    @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
    void aFileThatCannotBeParsedKeepsEverythingUntilTheNextEdit(String broken) throws IOException {
        start("sqs: [{id: A, secret: one}]\n" + TestUsers.YAML);

        write(broken);
        refresh();
        assertThat(keys("sqs").find("A")).isNotNull();
        assertThat(users().count()).isEqualTo(2);

        write("");
        refresh();
        assertThat(keys("sqs").find("A")).isNull();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void theLogSaysWhetherRemovalsWereApplied(CapturedOutput output) throws IOException {
        start("sqs: [{id: A, secret: old}, {id: GONE, secret: old}]");

        write("sqs: [{id: A, secret: old}");
        refresh();
        assertThat(keys("sqs").find("GONE")).isNotNull();
        assertThat(output).containsPattern("Nothing in the keys file was applied.* still work.*" + directory);

        write("sqs: [{id: A, secret: old, actoins: []}]");
        refresh();
        assertThat(keys("sqs").find("GONE")).isNull();
        assertThat(output).containsPattern("Keeping the previous version of the entries.*" + directory);
    }

    private UserDirectory users() {
        return context.getBean(UserDirectory.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# nothing", "{}", "sqs:", "sqs: []", "mns: open"})
    void removingKeysAndUsersOpensNothing(String remainder) throws IOException {
        start("sqs: [{id: A, secret: one}]\n" + TestUsers.YAML);
        assertThat(context.getBean(UserDirectory.class).find(TestUsers.VIEWER))
                .map(UserEntry::role)
                .contains(Role.VIEWER);

        write(remainder);
        refresh();

        assertThat(keys("sqs").find("A")).isNull();
        assertThat(keys("sqs").areRequired()).isTrue();
        assertThat(context.getBean(UserDirectory.class).count()).isZero();
    }

    @Test
    void anEmptyFileClosesEveryApi() throws IOException {
        start("");

        assertThat(keysFile.apis()).hasSize(3).allMatch(KeyRing::areRequired);
    }

    @Test
    void anApiIsOpenOnlyWhileTheFileSaysSo() throws IOException {
        start("sqs: open");
        assertThat(keys("sqs").areRequired()).isFalse();
        assertThat(keys("mns").areRequired()).isTrue();

        write("");
        refresh();
        assertThat(keys("sqs").areRequired()).isTrue();
    }

    @Test
    void anApiWithKeysInTheSettingsCannotBeDeclaredOpen() {
        assertThatThrownBy(() -> start("mns: open", "polyqueue.mns.keys[0].id=A", "polyqueue.mns.keys[0].secret=one"))
                .hasMessageContaining("mns cannot be open");
    }

    @ParameterizedTest
    @CsvSource({
        "POLYQUEUE_AWS_KEYS_0_ID POLYQUEUE_AWS_KEYS_0_SECRET, true",
        "POLYQUEUE_MNS_KEYS_0_ID POLYQUEUE_MNS_KEYS_0_SECRET, true",
        "SPRING_SECURITY_OAUTH2_CLIENT_REGISTRATION_SSO_CLIENTID, true",
        "POLYQUEUE_AWS_REGION, false"
    })
    void aKeyForOneApiOrAnOpenIdProviderClosesEveryApi(String variables, boolean secured) {
        Map<String, Object> values = new HashMap<>();
        List.of(variables.split(" ")).forEach(name -> values.put(name, "x"));
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", values));

        keysFile.initialize(context);

        assertThat(KeysSettings.isSecured(context.getEnvironment())).isEqualTo(secured);
        assertThat(keysFile.apis()).allMatch(keys -> keys.areRequired() == secured);
    }

    @Test
    void springBootsDefaultUserIsRefusedRatherThanIgnored() {
        assertThatThrownBy(() -> start("", "spring.security.user.password=hush"))
                .hasMessageStartingWith("spring.security.user is not supported");
    }

    @Test
    void keysInTheSettingsAndInTheFileWorkSideBySide() throws IOException {
        start("mns: [{id: A, secret: two}]", "polyqueue.mns.keys[0].id=B", "polyqueue.mns.keys[0].secret=one");

        assertThat(keys("mns").find("A").secret()).isEqualTo("two");
        assertThat(keys("mns").find("B").secret()).isEqualTo("one");

        write("sqs: []");
        refresh();
        assertThat(keys("mns").find("A")).isNull();
        assertThat(keys("mns").find("B")).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({"sqs, aws", "mns, mns"})
    void aKeyInBothTheSettingsAndTheFilePreventsTheStart(String section, String provider) {
        String key = "polyqueue." + provider + ".keys[0]";

        assertThatThrownBy(() -> start(section + ": [{id: A, secret: two}]", key + ".id=A", key + ".secret=one"))
                .hasMessageContaining("the key A is also in the settings");
    }

    @Test
    void aRunningServerRefusesAnEntryForAKeyInTheSettingsAndAppliesTheOthers() throws IOException {
        start("mns: []", "polyqueue.mns.keys[0].id=A", "polyqueue.mns.keys[0].secret=one");

        write("mns: [{id: A, secret: two}, {id: B, secret: two}]");
        refresh();

        assertThat(keys("mns").find("A").secret()).isEqualTo("one");
        assertThat(keys("mns").find("B")).isNotNull();
    }

    @Test
    void everyActionOfEachApiCanBeAllowed() {
        assertThat(formats).allSatisfy(format -> {
            List<String> actions = new ArrayList<>(actionsOf(format.section() + "QueueAdminAdapter"));
            if (format.section().equals("sqs")) { // one key signs for all of AWS
                actions.addAll(actionsOf("snsActionCatalog"));
                actions.addAll(actionsOf("lambdaActionCatalog"));
                actions.remove("GetCallerIdentity"); // needs no right
            }
            assertThat(format.actions()).hasSameElementsAs(actions);
        });
    }

    private static Set<String> actionsOf(String catalog) {
        return TestServer.shared().bean(catalog, ActionCatalog.class).actions();
    }

    @Test
    void theDocumentedExampleIsCorrectExceptForItsMissingFiles() throws IOException {
        String page = Files.readString(Path.of("docs/operations/access-control.md"));
        int begin = page.indexOf("```yaml\n") + "```yaml\n".length();

        assertThatThrownBy(() -> start(page.substring(begin, page.indexOf("```", begin))))
                .hasMessageStartingWith("polyqueue.keys-file: 2 errors in ")
                .hasMessageContaining("there is no readable file /run/secrets/reports")
                .hasMessageContaining("there is no readable file orders.pem");
    }
}
