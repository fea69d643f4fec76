package dev.polyqueue.testcontainers;

import io.awspring.cloud.autoconfigure.core.AwsConnectionDetails;
import java.net.URI;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionDetailsFactory;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionSource;

/**
 * Connects Spring Cloud AWS to a {@link PolyqueueContainer} that is annotated with {@code @ServiceConnection}. Spring
 * Boot finds this class in {@code META-INF/spring.factories}; without Spring Boot, nothing loads it.
 */
final class PolyqueueConnectionDetailsFactory
        extends ContainerConnectionDetailsFactory<PolyqueueContainer, AwsConnectionDetails> {

    @Override
    protected AwsConnectionDetails getContainerConnectionDetails(ContainerConnectionSource<PolyqueueContainer> source) {
        return new Details(source);
    }

    private static final class Details extends ContainerConnectionDetails<PolyqueueContainer>
            implements AwsConnectionDetails {

        Details(ContainerConnectionSource<PolyqueueContainer> source) {
            super(source);
        }

        @Override
        public URI getEndpoint() {
            return getContainer().sqsEndpoint();
        }

        @Override
        public String getRegion() {
            return getContainer().region();
        }

        @Override
        public String getAccessKey() {
            return getContainer().accessKeyId();
        }

        @Override
        public String getSecretKey() {
            return getContainer().secretAccessKey();
        }
    }
}
