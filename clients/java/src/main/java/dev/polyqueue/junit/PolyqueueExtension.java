package dev.polyqueue.junit;

import dev.polyqueue.junit.PolyqueueTest.Account;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * Implements {@link PolyqueueTest}, together with {@link PolyqueueTestListener}. JUnit deletes the accounts that are
 * created here by closing their stores.
 */
final class PolyqueueExtension
        implements BeforeAllCallback,
                TestInstancePreConstructCallback,
                BeforeEachCallback,
                BeforeTestExecutionCallback,
                AfterTestExecutionCallback,
                AfterEachCallback,
                AfterAllCallback,
                LifecycleMethodExecutionExceptionHandler,
                InvocationInterceptor,
                ParameterResolver {

    private static final Namespace NAMESPACE = Namespace.create(PolyqueueExtension.class);
    private static final String LAST_USE = "last use";

    /**
     * The account that a test uses. Unlike a {@link ManagedAccount}, it is not closed with the store.
     *
     * @param shared whether it outlives the test
     */
    private record Use(ManagedAccount account, boolean shared) {}

    @SuppressWarnings("deprecation") // before 5.13, JUnit closes only a CloseableResource
    private record OnClose(Runnable action) implements AutoCloseable, Store.CloseableResource {

        @Override
        public void close() {
            action.run();
        }
    }

    /** Uses the test method's context, so that constructors and field initializers already see their test's account. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        AccountScope scope = scope(context);
        if (annotation(context).account() == Account.PER_TEST && scope != AccountScope.TEST) {
            throw new ExtensionConfigurationException("account = PER_TEST is not supported with Spring, Quarkus,"
                    + " Micronaut, one test instance per class, or a Polyqueue parameter in a @BeforeAll method."
                    + " Use account = SHARED, which is reset after each test");
        }
        if (scope == AccountScope.CLASS || scope == AccountScope.QUARKUS_APPLICATION) {
            find(context);
        }
    }

    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext instance, ExtensionContext context) {
        if (scope(context) != AccountScope.SPRING_CONTEXT) {
            find(context);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        use(context);
    }

    /** Selects the account again, because {@code @DirtiesContext} may have replaced the context. */
    @Override
    public void beforeTestExecution(ExtensionContext context) {
        use(context);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        attachReport(context, failure);
        throw failure;
    }

    /** Verifies the faults while the consumers are still running, and then lets those stop. */
    @Override
    public void afterTestExecution(ExtensionContext context) {
        Use use = current(context);
        if (use == null) {
            return;
        }
        try {
            context.getExecutionException()
                    .ifPresentOrElse(failure -> attachReport(context, failure), use.account.polyqueue()::verifyFaults);
        } finally {
            if (OtherExtensions.mayTearDown(classes(context), context.getRequiredTestMethod())) {
                use.account.polyqueue().beginTeardown();
            }
        }
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        if (current(context) instanceof Use use) {
            use.account.polyqueue().beginTeardown();
        }
        invocation.proceed();
    }

    /**
     * The test lasts as long as its store, because other extensions may still stop a consumer or use the account. But
     * Spring may close its context, and so delete the account, before then.
     */
    @Override
    public void afterEach(ExtensionContext context) {
        Use use = current(context);
        if (use == null) {
            return;
        }
        if (scope(context) == AccountScope.SPRING_CONTEXT) {
            finishTest(context, use);
        } else {
            onClose(context, () -> finishTest(context, use));
        }
    }

    /** Verifies a passed test again, because a consumer may have finished in an {@code @AfterEach} method. */
    private static void finishTest(ExtensionContext context, Use use) {
        String test = context.getRequiredTestClass().getSimpleName() + "."
                + context.getRequiredTestMethod().getName();
        use.account
                .polyqueue()
                .finishTest(
                        context.getExecutionException().isEmpty(),
                        !use.shared,
                        warning -> System.err.println("Polyqueue warning in " + test + ": " + warning));
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        beginClassTeardown(context);
        invocation.proceed();
    }

    /** Precedes the closing of static {@code @AutoClose} fields, and the extensions that were registered earlier. */
    @Override
    public void afterAll(ExtensionContext context) {
        beginClassTeardown(context);
    }

    /** The account may outlive the class, so the teardown ends with the class's store. */
    private static void beginClassTeardown(ExtensionContext context) {
        if (store(context).get(LAST_USE, Use.class) instanceof Use use && !use.account.isClosed()) {
            use.account.polyqueue().beginTeardown();
            onClose(context, use.account.polyqueue()::endTeardown);
        }
    }

    /** A store closes its values in reverse order, so this precedes the deletion of the store's account. */
    private static void onClose(ExtensionContext context, Runnable action) {
        store(context).put(new Object(), new OnClose(action));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Polyqueue.class;
    }

    @Override
    public Polyqueue resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (context.getTestMethod().isEmpty() && scope(context) == AccountScope.TEST) {
            throw new ParameterResolutionException("Each test has its own account, so none is available in "
                    + parameter.getDeclaringExecutable().getName() + ". Use @PolyqueueTest(account = SHARED)");
        }
        return find(context).account.polyqueue();
    }

    private static void attachReport(ExtensionContext context, Throwable failure) {
        Use use = current(context);
        if (use == null || failure instanceof CheckFailedError || failure instanceof TestAbortedException) {
            return;
        }
        try {
            Throwable report = new AssertionError(use.account.polyqueue().report());
            report.setStackTrace(new StackTraceElement[0]);
            failure.addSuppressed(report);
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    private static void use(ExtensionContext context) {
        Use use = find(context);
        use.account.select();
        store(context).put(Use.class, use);
    }

    /** Null if the test has no account, or if its Spring context was closed. */
    private static @Nullable Use current(ExtensionContext context) {
        Use use = store(context).get(Use.class, Use.class);
        return use == null || use.account.isClosed() ? null : use;
    }

    /**
     * Returns the account of a test or class, creating it if necessary. The triggers that are attached from now on
     * belong to that test or class.
     */
    private static Use find(ExtensionContext context) {
        Use use = findAccount(context);
        if (use.shared) { // for the class's teardown, which must not load a Spring context
            classContexts(context).forEach(each -> store(each).put(LAST_USE, use));
        }
        Triggers triggers = use.account.polyqueue().triggers();
        if (context.getTestMethod().isPresent()) {
            triggers.enterTest();
        } else {
            triggers.enterClass(trigger -> onClose(context, trigger::close));
        }
        return use;
    }

    private static Use findAccount(ExtensionContext context) {
        AccountScope scope = scope(context);
        if (scope == AccountScope.SPRING_CONTEXT) {
            return new Use(SpringAccount.of(context), true);
        }
        if (scope == AccountScope.QUARKUS_APPLICATION) {
            return new Use(quarkusAccount(context), true);
        }
        ExtensionContext classOwner = classOwner(context);
        ExtensionContext owner = classOwner == null ? context : classOwner;
        ManagedAccount account = store(owner).get(owner.getUniqueId(), ManagedAccount.class);
        if (account == null) {
            account = AccountHandover.take(owner.getUniqueId(), annotation(owner))
                    .map(ManagedAccount::borrow)
                    .orElseGet(() -> ManagedAccount.open(
                            annotation(owner), owner.getRequiredTestClass(), Framework.of(classes(owner))));
            store(owner).put(owner.getUniqueId(), account);
        }
        return new Use(account, classOwner != null);
    }

    /**
     * The account is kept in the root store, because the application may use its OCI configuration after the class
     * ends.
     */
    private static ManagedAccount quarkusAccount(ExtensionContext context) {
        List<ExtensionContext> classContexts = classContexts(context);
        String classId = classContexts.getLast().getUniqueId();
        Object key = List.of(classId, annotation(context));
        Store store = store(context.getRoot());
        ManagedAccount account = store.get(key, ManagedAccount.class);
        if (account == null) {
            account = ManagedAccount.borrow(AccountHandover.take(classId, annotation(context))
                    .orElseThrow(
                            () -> new ExtensionConfigurationException("With Quarkus, JUnit must register the listener "
                                    + PolyqueueTestListener.class.getName())));
            store.put(key, account);
        }
        return account;
    }

    private static AccountScope scope(ExtensionContext context) {
        AccountScope scope = AccountScope.of(annotation(context), classes(context));
        if (scope == AccountScope.SPRING_CONTEXT || scope == AccountScope.QUARKUS_APPLICATION) {
            return scope;
        }
        return classOwner(context) == null ? AccountScope.TEST : AccountScope.CLASS;
    }

    /**
     * Finds the outermost class that needs one account for all its tests, looking no further out than the annotated
     * class.
     */
    private static @Nullable ExtensionContext classOwner(ExtensionContext context) {
        PolyqueueTest annotation = annotation(context);
        ExtensionContext owner = null;
        for (ExtensionContext each : classContexts(context)) {
            if (each.getTestInstanceLifecycle().orElse(null) == Lifecycle.PER_CLASS
                    || AccountScope.of(annotation, classes(each)) == AccountScope.CLASS) {
                owner = each;
            }
            if (AnnotationSupport.isAnnotated(each.getRequiredTestClass(), PolyqueueTest.class)) {
                break;
            }
        }
        return owner;
    }

    private static PolyqueueTest annotation(ExtensionContext context) {
        return AccountScope.annotation(classes(context)).orElseThrow();
    }

    private static List<Class<?>> classes(ExtensionContext context) {
        return classContexts(context).stream()
                .<Class<?>>map(ExtensionContext::getRequiredTestClass)
                .toList();
    }

    /**
     * The contexts of the enclosing test classes, innermost first. Leaves out the invocations of a
     * {@code @ParameterizedClass}, which repeat their parent's class.
     */
    private static List<ExtensionContext> classContexts(ExtensionContext context) {
        List<ExtensionContext> contexts = new ArrayList<>();
        for (ExtensionContext each = context;
                each != null;
                each = each.getParent().orElse(null)) {
            if (each.getTestClass().isPresent()
                    && each.getTestMethod().isEmpty()
                    && !each.getTestClass().equals(each.getParent().flatMap(ExtensionContext::getTestClass))) {
                contexts.add(each);
            }
        }
        return contexts;
    }

    private static Store store(ExtensionContext context) {
        return context.getStore(NAMESPACE);
    }
}
