package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.Scripts;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Runs the AWS CLI against a server with a default endpoint for functions. {@code scripts/terraform.sh} tests
 * Terraform.
 */
@Contract(
        value = {"6", "8.9"},
        evidence = Evidence.ASSUMED)
@Extended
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
    void anInitScriptCreatesAFunctionAndAMappingWhoseMessagesArrive() throws IOException, InterruptedException {
        Scripts.assumeAwsCli();

        Scripts.run("aws-cli-lambda.sh", server.url());

        assertThat(functions.awaitInvocations(1)).singleElement().satisfies(invocation -> {
            assertThat(invocation.target()).isEqualTo("/2015-03-31/functions/billing/invocations");
            assertThat(invocation.bodies()).containsExactly("hello");
        });
    }
}
