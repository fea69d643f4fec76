package dev.polyqueue.api.aws.lambda.conformance;

import static dev.polyqueue.api.aws.lambda.conformance.Management.assertError;
import static dev.polyqueue.api.aws.lambda.conformance.Management.assertInvalid;
import static dev.polyqueue.api.aws.lambda.conformance.Management.assertNotFound;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpMethod;
import org.springframework.web.client.RestClient;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.lambda.model.FunctionConfiguration;

class CreatedFunctionsIT {

    private final Management lambda = Management.newAccount();
    private final LambdaClient client = lambda.client();

    private static void create(LambdaClient caller, String name, @Nullable Integer timeout) {
        caller.createFunction(request -> request.functionName(name).timeout(timeout));
    }

    private static void delete(LambdaClient caller, String name) {
        assertThat(caller.deleteFunction(request -> request.functionName(name))
                        .sdkHttpResponse()
                        .statusCode())
                .isEqualTo(204);
    }

    private static List<String> names(LambdaClient caller) {
        return caller.listFunctionsPaginator(request -> request.maxItems(2)).functions().stream()
                .map(FunctionConfiguration::functionName)
                .toList();
    }

    private static void declare(Management account, String name) {
        account.aws()
                .server
                .bean(FunctionService.class)
                .createFunction(
                        new FunctionKey(account.aws().account, Sns.REGION, name),
                        new FunctionDefinition(SharedServer.NO_FUNCTION, null, null, false));
    }

    private static List<String> warnings(Management account) {
        return account.aws().server.bean(AccountWarningLog.class).of(List.of(account.aws().account));
    }

    private void callTestTools(HttpMethod method, String path) {
        RestClient.create(lambda.aws().server.url())
                .method(method)
                .uri("/_polyqueue" + path + "?account=" + lambda.aws().account)
                .retrieve()
                .toBodilessEntity();
    }

    @Test
    @Contract(value = "6", evidence = Evidence.ASSUMED)
    void createdFunctionsAreListedWithTheDeclaredOnes() {
        assertThat(client.listFunctions().hasFunctions()).isTrue();
        declare(lambda, "declared");
        declare(lambda, "both");
        for (String name : List.of("twice", "both", "created", "twice")) {
            create(client, name, null);
        }
        client.getFunction(request -> request.functionName("onlyFound"));

        assertThat(names(client)).containsExactly("both", "created", "declared", "twice");
        assertThat(names(Management.newAccount().client())).isEmpty();
        assertThat(names(Management.client(lambda.aws().server, lambda.aws().account, "us-west-2")))
                .isEmpty();
        assertInvalid(() -> client.listFunctions(request -> request.marker("other")));
    }

    @Test
    @Contract(value = "6", evidence = Evidence.ASSUMED)
    void deletingAnyKnownFunctionKeepsItsMappings() {
        create(client, "billing", null);
        String mapping = lambda.create(request -> {}).uuid();

        client.deleteFunction(request -> request.functionName("billing").qualifier("1"));
        delete(client, "billing:1");
        assertThat(names(client)).containsExactly("billing");
        delete(client, "billing");
        delete(client, "neverCreated");

        assertThat(names(client)).isEmpty();
        assertThat(lambda.get(mapping).state()).isEqualTo("Enabled");
        assertThat(lambda.create(request -> {}).state()).isEqualTo("Creating");
    }

    @Test
    @Contract(value = "6", evidence = Evidence.ASSUMED)
    void aDeclaredFunctionKeepsItsEndpointWhenItIsDeleted() {
        Management other = Management.newAccount(TestServer.shared());
        declare(other, "billing");

        delete(other.client(), "billing");
        create(other.client(), "billing", null);

        assertThat(names(other.client())).containsExactly("billing");
        assertNotFound(() -> delete(other.client(), "unknown"));
    }

    @Test
    @Contract(value = "6", evidence = Evidence.REPORTED)
    void aMappingIsRefusedIfTheFunctionTimeoutExceedsTheVisibilityTimeout() {
        String queue = lambda.aws().queue(Map.of("VisibilityTimeout", "2"));
        create(client, "slow", 3);
        create(client, "unspecified", null);
        String mapping = lambda.create(queue, "unspecified").uuid();

        assertInvalid(() -> lambda.create(queue, "slow"))
                .isEqualTo("Queue visibility timeout: 2 seconds is less than Function timeout: 3 seconds");
        assertInvalid(() ->
                client.updateEventSourceMapping(request -> request.uuid(mapping).functionName("slow")));

        client.updateFunctionConfiguration(
                request -> request.functionName("slow").memorySize(512));
        assertThat(client.getFunctionConfiguration(request -> request.functionName("slow"))
                        .timeout())
                .isEqualTo(3);
        client.updateFunctionConfiguration(
                request -> request.functionName("slow").timeout(2));
        assertThat(lambda.create(queue, "slow").state()).isEqualTo("Creating");
    }

    @Test
    @Contract(value = "6", evidence = Evidence.ASSUMED)
    void aTimeoutOutOfRangeCreatesNothing() {
        assertInvalid(() -> create(client, "billing", 0)).contains("Timeout");
        assertInvalid(() -> create(client, "billing", 5_401)).contains("Timeout");

        assertThat(names(client)).isEmpty();
    }

    @Test
    @Contract(value = "6", evidence = Evidence.DOCUMENTED)
    void aTimeoutCanBeNinetyMinutes() {
        create(client, "billing", 1_800);
        client.updateFunctionConfiguration(
                request -> request.functionName("billing").timeout(5_400));

        assertThat(client.getFunctionConfiguration(request -> request.functionName("billing"))
                        .timeout())
                .isEqualTo(5_400);
    }

    @Test
    void aLenientServerOnlyWarnsOfALongTimeout() {
        Management lenient = Management.newAccount(SharedServer.LIMITED.get());
        declare(lenient, "billing");
        create(lenient.client(), "billing", 31);

        lenient.create(request -> request.enabled(false));

        assertThat(warnings(lenient)).singleElement().asString().contains("Function timeout: 31 seconds", "lenient");
    }

    @Test
    void aLenientServerIgnoresTwoStreamMembersWithAWarning() {
        Management lenient = Management.newAccount(SharedServer.LIMITED.get());
        declare(lenient, "billing");

        String mapping = lenient.create(request -> request.enabled(false).startingPosition("LATEST"))
                .uuid();
        lenient.client()
                .updateEventSourceMapping(request -> request.uuid(mapping).maximumRetryAttempts(2));

        assertThat(lenient.get(mapping).startingPosition()).isNull();
        assertThat(String.join("\n", warnings(lenient))).contains("StartingPosition", "MaximumRetryAttempts");
        assertInvalid(() -> lenient.create(request -> request.parallelizationFactor(2)));
    }

    @Test
    void anAccountHasAtMostAThousandCreatedFunctionsAcrossAllItsRegions() {
        create(client, "first", null);
        lambda.aws().server.database().jdbc().update("""
                INSERT INTO created_function (account, region, name)
                SELECT ?, 'other-region-1', 'f' || n FROM generate_series(2, 1000) AS n
                """, lambda.aws().account);

        assertInvalid(() -> create(client, "second", null)).contains("at most 1000");
        assertInvalid(() -> client.updateFunctionConfiguration(
                request -> request.functionName("second").timeout(1)));
        create(client, "first", 5);
        delete(client, "first");
        create(client, "second", null);
    }

    @Test
    void createdFunctionsSurviveAResetAndAreDeletedWithTheirAccount() {
        create(client, "saved", 7);

        callTestTools(HttpMethod.POST, "/reset");
        assertThat(client.listFunctions().functions())
                .extracting(function -> function.functionName() + " " + function.timeout())
                .containsExactly("saved 7");

        callTestTools(HttpMethod.DELETE, "/accounts/" + lambda.aws().account);
        assertThat(names(client)).isEmpty();
    }

    @Test
    void aKeyCreatesListsAndDeletesOnlyItsOwnFunctions() {
        TestServer server = SharedServer.WITH_RIGHTS.get();
        LambdaClient team = Management.client(server, "TEAM", Sns.REGION);
        LambdaClient mapper = Management.client(server, "MAPPER", Sns.REGION);
        create(Management.client(server, "OWNER", Sns.REGION), "foreign", null);
        create(team, "team-own", null);

        assertThat(names(team)).contains("team-own").doesNotContain("foreign");
        assertError(403, "AccessDeniedException", () -> create(team, "foreign", 900));
        assertError(403, "AccessDeniedException", () -> delete(team, "foreign"));
        assertError(403, "AccessDeniedException", () -> delete(mapper, "foreign"));
        assertError(403, "AccessDeniedException", mapper::listFunctions);
        delete(team, "team-own");
    }
}
