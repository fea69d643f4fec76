package dev.polyqueue.junit;

import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextStoppedEvent;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * The bean that owns an application context's account. It is created before the application's beans and is in the last
 * lifecycle phase, so it stops before any listener and is destroyed after all other beans.
 */
final class SpringAccount implements SmartLifecycle, ApplicationListener<ApplicationContextEvent>, DisposableBean {

    static final String BEAN = SpringAccount.class.getName();

    private final ConfigurableApplicationContext context;
    private final ManagedAccount account;
    private final AutoCloseable contextCloser = this::closeContext;
    private final CountDownLatch destroyed = new CountDownLatch(1);
    private volatile boolean running;

    private SpringAccount(ConfigurableApplicationContext context, ManagedAccount account) {
        this.context = context;
        this.account = account;
        TestRun.closeAtExit(contextCloser);
    }

    static Polyqueue register(ConfigurableApplicationContext context, ManagedAccount account) {
        RootBeanDefinition definition =
                new RootBeanDefinition(SpringAccount.class, () -> new SpringAccount(context, account));
        ((BeanDefinitionRegistry) context.getBeanFactory()).registerBeanDefinition(BEAN, definition);
        context.addBeanFactoryPostProcessor(beans -> beans.getBean(BEAN));
        return account.polyqueue();
    }

    /** Loads the application context of a test if necessary. */
    static ManagedAccount of(ExtensionContext test) {
        return of(SpringExtension.getApplicationContext(test));
    }

    static ManagedAccount of(ApplicationContext context) {
        if (!context.containsBean(BEAN)) {
            throw new IllegalStateException("The application context has no Polyqueue account. A @Nested class that"
                    + " overrides the Spring configuration of its enclosing class needs its own @PolyqueueTest");
        }
        return context.getBean(BEAN, SpringAccount.class).account;
    }

    @Override
    public void start() {
        account.polyqueue().endTeardown();
        account.select();
        running = true;
    }

    /** Spring stops a context when closing it, and since version 7 also while tests use another context. */
    @Override
    public void stop() {
        running = false;
        account.polyqueue().beginTeardown();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Closing a context that has already stopped does not call {@link #stop}, but destroys its beans. */
    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (event.getApplicationContext() != context) {
            return;
        }
        if (event instanceof ContextClosedEvent) {
            account.polyqueue().beginTeardown();
        } else if (event instanceof ContextStoppedEvent) {
            account.polyqueue().endTeardown();
        }
    }

    @Override
    public void destroy() {
        try {
            account.close();
        } finally {
            TestRun.forget(contextCloser);
            destroyed.countDown();
        }
    }

    /** {@link TestRun} limits how long this takes. */
    private void closeContext() throws InterruptedException {
        context.close();
        destroyed.await(); // close() may return at once if Spring's own shutdown hook is closing the context
    }
}
