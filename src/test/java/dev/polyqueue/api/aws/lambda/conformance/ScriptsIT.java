package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.Scripts;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs Terraform and the AWS CLI against a server whose setting gives all functions an endpoint that listens. */
@Contract(
        value = {"6", "8.9"},
        evidence = Evidence.OBSERVED)
@Slow
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ScriptsIT {

    private static FunctionEndpoint functions;
    private static TestServer server;

    @BeforeAll
    static void start() {
        functions = new FunctionEndpoint();
        server = TestServer.start("polyqueue.lambda.endpoint=" + functions.baseUrl());
    }

    @AfterAll
    static void stop() {
        server.close();
        functions.close();
    }

    @Test
    void terraformAppliesChangesImportsAndDestroysAMappingWithoutDrift() throws IOException, InterruptedException {
        assumeTrue(System.getenv("TERRAFORM_PROVIDERS") != null, "TERRAFORM_PROVIDERS is not set");

        assertThat(Scripts.run("terraform.sh", server.url(), "lambda")).contains("lambda: destroy");
    }

    @Test
    void anInitScriptCreatesAFunctionAndAMappingWhoseMessagesArrive() throws IOException, InterruptedException {
        Scripts.assumeAwsCli();

        Scripts.run("aws-cli-lambda.sh", server.url());

        assertThat(functions.awaitInvocations(1)).singleElement().satisfies(invocation -> {
            assertThat(invocation.target()).isEqualTo("/2015-03-31/functions/billing/invocations");
            assertThat(invocation.bodies()).containsExactly("hello");
        });
    }
}
