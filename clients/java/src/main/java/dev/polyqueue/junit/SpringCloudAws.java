package dev.polyqueue.junit;

import io.awspring.cloud.autoconfigure.AwsAsyncClientCustomizer;
import io.awspring.cloud.autoconfigure.AwsSyncClientCustomizer;
import io.awspring.cloud.autoconfigure.core.AwsConnectionDetails;
import io.awspring.cloud.autoconfigure.sns.SnsClientCustomizer;
import io.awspring.cloud.autoconfigure.sqs.SqsAsyncClientCustomizer;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsAsyncClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sns.SnsClientBuilder;
import software.amazon.awssdk.services.sqs.SqsAsyncClientBuilder;

/**
 * Points Spring Cloud AWS's SQS and SNS clients at an account, overriding the application's properties. Other services
 * keep their endpoints and get the account's dummy keys, unless the application has its own connection details, for
 * example for another emulator.
 */
final class SpringCloudAws {

    private SpringCloudAws() {}

    /**
     * @param hasSqs whether the application has the SDK for SQS, without which its customizer cannot be loaded
     * @param hasSns the same for SNS
     */
    static void connect(ConfigurableApplicationContext context, Polyqueue account, boolean hasSqs, boolean hasSns) {
        context.addBeanFactoryPostProcessor(
                beans -> { // by then, all beans are defined
                    if (hasSqs) {
                        beans.registerSingleton(SqsCustomizer.class.getName(), new SqsCustomizer(account));
                    }
                    if (hasSns) {
                        beans.registerSingleton(SnsCustomizer.class.getName(), new SnsCustomizer(account));
                    }
                    if (beans.getBeanNamesForType(AwsConnectionDetails.class, true, false).length == 0) {
                        beans.registerSingleton(DummyKeys.class.getName(), new DummyKeys(account));
                    }
                });
    }

    /** Has no order, so it runs after the application's customizers. */
    private record SqsCustomizer(Polyqueue account) implements SqsAsyncClientCustomizer {

        @Override
        public void customize(SqsAsyncClientBuilder builder) {
            pointAt(account, builder);
        }
    }

    private record SnsCustomizer(Polyqueue account) implements SnsClientCustomizer {

        @Override
        public void customize(SnsClientBuilder builder) {
            pointAt(account, builder);
        }
    }

    private static void pointAt(Polyqueue account, AwsClientBuilder<?, ?> builder) {
        builder.endpointOverride(account.endpoint());
        builder.region(Region.of(account.region()));
        useKeys(account, builder);
    }

    private static void useKeys(Polyqueue account, AwsClientBuilder<?, ?> builder) {
        builder.credentialsProvider(StaticCredentialsProvider.create(
                AwsBasicCredentials.create(account.accessKeyId(), account.secretAccessKey())));
    }

    /**
     * Also customizes all clients, because the application's own credentials provider would override the connection
     * details.
     */
    private record DummyKeys(Polyqueue account)
            implements AwsConnectionDetails, AwsSyncClientCustomizer, AwsAsyncClientCustomizer {

        @Override
        public void customize(AwsSyncClientBuilder<?, ?> builder) {
            useKeys(account, (AwsClientBuilder<?, ?>) builder);
        }

        @Override
        public void customize(AwsAsyncClientBuilder<?, ?> builder) {
            useKeys(account, (AwsClientBuilder<?, ?>) builder);
        }

        @Override
        public @Nullable URI getEndpoint() {
            return null;
        }

        @Override
        public String getRegion() {
            return account.region();
        }

        @Override
        public String getAccessKey() {
            return account.accessKeyId();
        }

        @Override
        public String getSecretKey() {
            return account.secretAccessKey();
        }
    }
}
