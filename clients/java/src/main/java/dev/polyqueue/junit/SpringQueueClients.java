package dev.polyqueue.junit;

import com.aliyun.mns.client.DefaultMNSClient;
import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.client.MNSClientBuilder;
import com.oracle.bmc.auth.ConfigFileAuthenticationDetailsProvider;
import com.oracle.bmc.common.ClientBuilderBase;
import com.oracle.bmc.queue.QueueAdminAsyncClient;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.QueueAsyncClient;
import com.oracle.bmc.queue.QueueClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * Replaces a Spring application's OCI Queue and MNS clients with clients for an account. A new endpoint would not be
 * enough, because credentials select the account, and a client's credentials cannot be changed.
 */
final class SpringQueueClients {

    private final ConfigurableApplicationContext context;
    private final Polyqueue account;

    private SpringQueueClients(ConfigurableApplicationContext context, Polyqueue account) {
        this.context = context;
        this.account = account;
    }

    static void connect(ConfigurableApplicationContext context, Polyqueue account) {
        SpringQueueClients clients = new SpringQueueClients(context, account);
        if (ClassUtils.isPresent("com.oracle.bmc.queue.QueueClient", context.getClassLoader())
                && ClassUtils.isPresent("com.oracle.bmc.http.client.HttpProvider", context.getClassLoader())) {
            clients.new Oci().connect();
        }
        if (ClassUtils.isPresent("com.aliyun.mns.client.MNSClientBuilder", context.getClassLoader())) {
            clients.new Mns().connect();
        }
    }

    /** Leaves subclasses alone, which are mocks or the proxies of scoped beans. */
    private <T> void replace(Class<T> type, Function<T, Object> replacement) {
        context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {

            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                return bean.getClass() == type ? replacement.apply(type.cast(bean)) : bean;
            }
        });
    }

    /** Spring closes only the bean that it has created. */
    private void closeWithContext(DisposableBean closer) {
        ((DefaultSingletonBeanRegistry) context.getBeanFactory())
                .registerDisposableBean(ObjectUtils.identityToString(closer), closer);
    }

    /** Each SDK has its own class, which is loaded only if the SDK is present. */
    private final class Oci {

        void connect() {
            connect(QueueClient.class, QueueClient::getEndpoint, QueueClient::builder);
            connect(QueueAsyncClient.class, QueueAsyncClient::getEndpoint, QueueAsyncClient::builder);
            connect(QueueAdminClient.class, QueueAdminClient::getEndpoint, QueueAdminClient::builder);
            connect(QueueAdminAsyncClient.class, QueueAdminAsyncClient::getEndpoint, QueueAdminAsyncClient::builder);
        }

        /** Keeps a client that the test has already given the account's endpoint, and with it the client's settings. */
        private <T extends AutoCloseable> void connect(
                Class<T> type, Function<T, String> endpoint, Supplier<ClientBuilderBase<?, T>> builder) {
            replace(
                    type,
                    bean -> account.endpoint().toString().equals(endpoint.apply(bean)) ? bean : build(builder.get()));
        }

        private <T extends AutoCloseable> T build(ClientBuilderBase<?, T> builder) {
            try {
                builder.endpoint(account.endpoint().toString());
                T client = builder.build(new ConfigFileAuthenticationDetailsProvider(
                        account.ociConfigFile().toString(), "DEFAULT"));
                closeWithContext(client::close);
                return client;
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot read " + account.ociConfigFile(), e);
            }
        }
    }

    private final class Mns {

        /** The SDK requires a region, but the server ignores it. */
        private static final String REGION = "cn-hangzhou";

        void connect() {
            replace(DefaultMNSClient.class, _ -> {
                MNSClient client = MNSClientBuilder.create()
                        .accountEndpoint(account.endpoint().toString())
                        .region(REGION)
                        .accessKeyId(account.accessKeyId())
                        .accessKeySecret(account.secretAccessKey())
                        .build();
                closeWithContext(client::close);
                return client;
            });
        }
    }
}
