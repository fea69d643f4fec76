package dev.polyqueue.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.testcontainers.PolyqueueContainer;
import dev.polyqueue.testing.TestServer;
import io.awspring.cloud.autoconfigure.core.AwsAutoConfiguration;
import io.awspring.cloud.autoconfigure.core.CredentialsProviderAutoConfiguration;
import io.awspring.cloud.autoconfigure.core.RegionProviderAutoConfiguration;
import io.awspring.cloud.autoconfigure.sqs.SqsAutoConfiguration;
import io.awspring.cloud.sqs.operations.SqsTemplate;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Uses Spring Cloud AWS as applications do, with a container that stands for the shared server. */
@SpringJUnitConfig
@ImportAutoConfiguration({
    RegionProviderAutoConfiguration.class,
    CredentialsProviderAutoConfiguration.class,
    AwsAutoConfiguration.class,
    SqsAutoConfiguration.class
})
class ServiceConnectionIT {

    @ServiceConnection
    static final PolyqueueContainer polyqueue = container();

    private static PolyqueueContainer container() {
        PolyqueueContainer container = mock();
        when(container.getDockerImageName()).thenReturn("polyqueue");
        when(container.sqsEndpoint()).thenReturn(URI.create(TestServer.shared().url()));
        when(container.region()).thenReturn("us-east-1");
        when(container.accessKeyId()).thenReturn("any");
        when(container.secretAccessKey()).thenReturn("any");
        return container;
    }

    @Test
    void springCloudAwsNeedsNoProperties(@Autowired SqsTemplate sqs) {
        sqs.send("service-connection", "Hello");

        assertThat(sqs.receive("service-connection", String.class))
                .hasValueSatisfying(message -> assertThat(message.getPayload()).isEqualTo("Hello"));
    }
}
