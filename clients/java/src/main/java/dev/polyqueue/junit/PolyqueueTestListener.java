package dev.polyqueue.junit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Keeps SDKs away from the clouds as soon as JUnit discovers a {@link PolyqueueTest}, and creates a class's account
 * before any of its extensions can start an application. An extension could not do this: extensions run in annotation
 * order, and an unannotated class may start an application that annotated classes share.
 *
 * <p>JUnit finds this class in {@code META-INF/services}. It is not meant to be used directly.
 */
public final class PolyqueueTestListener implements TestExecutionListener {

    private static final String JUPITER = "[engine:junit-jupiter]";

    /** @param classes the test class, then those that enclose it if it is {@code @Nested} */
    private record TestClass(UniqueId id, List<Class<?>> classes) {

        Class<?> type() {
            return classes.getFirst();
        }

        Optional<PolyqueueTest> annotation() {
            return AccountScope.annotation(classes);
        }

        Framework framework() {
            return Framework.of(classes);
        }
    }

    /** The open accounts, keyed by test class ID or, for a Quarkus application, by class loader. */
    private final Map<Object, ManagedAccount> accounts = new ConcurrentHashMap<>();

    /** The annotated classes of each Quarkus application. Classes share one if they have the same class loader. */
    private volatile Map<ClassLoader, List<TestClass>> quarkusApplications = Map.of();

    private volatile Map<UniqueId, TestClass> redirected = Map.of();

    /** The classes that use Polyqueue, with or without the system properties. */
    private volatile Set<UniqueId> guarded = Set.of();

    /** The ID of each redirected class, by that of its last test or nested class. */
    private volatile Map<UniqueId, UniqueId> byLastChild = Map.of();

    /** Called by JUnit. */
    public PolyqueueTestListener() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        List<TestClass> all = new ArrayList<>();
        plan.getRoots().forEach(root -> collectClasses(plan, root, List.of(), all));
        quarkusApplications = all.stream()
                .filter(each -> each.annotation().isPresent() && each.framework() == Framework.QUARKUS)
                .collect(Collectors.groupingBy(each -> each.type().getClassLoader()));
        redirected = all.stream().filter(this::isRedirected).collect(Collectors.toMap(TestClass::id, each -> each));
        byLastChild = redirected.keySet().stream()
                .flatMap(id -> plan.getChildren(id).stream()
                        .reduce((_, later) -> later)
                        .map(last -> Map.entry(last.getUniqueIdObject(), id))
                        .stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        guarded = all.stream()
                .filter(each -> each.annotation().isPresent() || usesQuarkusAccount(each))
                .map(TestClass::id)
                .collect(Collectors.toSet());
        if (!redirected.isEmpty()) {
            SdkSystemProperties.selectNone(this); // static initializers may run before their class has started
        }
        if (!guarded.isEmpty()) {
            QueueHosts.refuse();
        }
    }

    private static void collectClasses(
            TestPlan plan, TestIdentifier node, List<Class<?>> enclosing, List<TestClass> found) {
        List<Class<?>> classes = new ArrayList<>(enclosing);
        if (node.getUniqueId().contains(JUPITER) && node.getSource().orElse(null) instanceof ClassSource source) {
            classes.addFirst(source.getJavaClass());
            found.add(new TestClass(node.getUniqueIdObject(), classes));
        }
        plan.getChildren(node).forEach(child -> collectClasses(plan, child, classes, found));
    }

    private boolean isRedirected(TestClass testClass) {
        return usesQuarkusAccount(testClass)
                || testClass
                        .annotation()
                        .filter(annotation -> testClass.framework().usesSystemProperties(annotation))
                        .isPresent();
    }

    private boolean usesQuarkusAccount(TestClass testClass) {
        return quarkusApplications.containsKey(testClass.type().getClassLoader())
                && testClass.framework() == Framework.QUARKUS;
    }

    @Override
    public void executionStarted(TestIdentifier node) {
        UniqueId id = node.getUniqueIdObject();
        if (guarded.contains(id)) {
            QueueHosts.testStarted(id, true);
        }
        TestClass testClass = redirected.get(id);
        if (testClass != null) {
            SdkSystemProperties.testStarted(id, true);
            prepareAccount(testClass);
        } else if (isUnrelated(id, redirected.keySet())) {
            SdkSystemProperties.testStarted(id, false);
        }
        if (isUnrelated(id, guarded)) {
            QueueHosts.testStarted(id, false);
        }
    }

    /** Whether a node neither contains any of the classes nor is part of one. */
    private static boolean isUnrelated(UniqueId id, Set<UniqueId> classes) {
        return classes.stream().noneMatch(each -> each.hasPrefix(id) || id.hasPrefix(each));
    }

    private void prepareAccount(TestClass testClass) {
        if (usesQuarkusAccount(testClass)) {
            offerAccount(testClass, testClass.type().getClassLoader(), () -> openQuarkusAccount(testClass));
            declareOwnQueueFile(testClass);
            return;
        }
        AccountScope.annotation(testClass.type()).ifPresent(annotation -> {
            AccountScope scope = AccountScope.of(annotation, testClass.classes);
            if (scope == AccountScope.CLASS) {
                offerAccount(
                        testClass,
                        testClass.id,
                        () -> ManagedAccount.open(annotation, testClass.type(), testClass.framework()));
            } else if (scope == AccountScope.TEST) {
                SdkSystemProperties.selectNone(testClass.id); // hides the account of an earlier application
            }
        });
    }

    private void offerAccount(TestClass testClass, Object owner, Supplier<ManagedAccount> opener) {
        // Quarkus has set its own context class loader, where Testcontainers would find the wrong copies of its
        // services
        Thread thread = Thread.currentThread();
        ClassLoader contextLoader = thread.getContextClassLoader();
        thread.setContextClassLoader(getClass().getClassLoader());
        try {
            ManagedAccount account = accounts.computeIfAbsent(owner, _ -> opener.get());
            account.polyqueue().endTeardown();
            account.select();
            AccountHandover.offer(testClass.id.toString(), account.polyqueue());
        } catch (RuntimeException e) {
            SdkSystemProperties.selectNone(testClass.id);
            AccountHandover.offerFailure(testClass.id.toString(), e);
            throw e; // JUnit logs it; the application may fail before the extension can report it
        } finally {
            thread.setContextClassLoader(contextLoader);
        }
    }

    /**
     * Opens one account with the queues of all the application's classes. It is the default account if any class asks
     * for that.
     */
    private ManagedAccount openQuarkusAccount(TestClass first) {
        List<QueueFile> queueFiles = quarkusQueueFiles(first);
        ManagedAccount account =
                ManagedAccount.open(quarkusAnnotations(first).getFirst(), first.type(), Framework.QUARKUS);
        queueFiles.stream().skip(1).filter(file -> !file.contents().isEmpty()).forEach(account.polyqueue()::declare);
        return account;
    }

    private List<PolyqueueTest> quarkusAnnotations(TestClass member) {
        return quarkusApplications.get(member.type().getClassLoader()).stream()
                .map(each -> each.annotation().orElseThrow())
                .sorted(Comparator.comparing(annotation -> !TestSettings.usesDefaultAccounts(annotation)))
                .toList();
    }

    private List<QueueFile> quarkusQueueFiles(TestClass member) {
        return quarkusAnnotations(member).stream()
                .map(annotation -> TestSettings.queueFile(annotation, member.type()))
                .distinct()
                .toList();
    }

    /**
     * The classes of a Quarkus application cannot have separate accounts, and the last declaration decides what logical
     * IDs and parameters mean.
     */
    private void declareOwnQueueFile(TestClass testClass) {
        if (quarkusQueueFiles(testClass).size() < 2) {
            return;
        }
        ManagedAccount account = accounts.get(testClass.type().getClassLoader());
        AccountScope.annotation(testClass.type())
                .map(annotation -> TestSettings.queueFile(annotation, testClass.type()))
                .filter(file -> !file.contents().isEmpty())
                .ifPresent(Objects.requireNonNull(account).polyqueue()::declare);
    }

    @Override
    public void executionFinished(TestIdentifier node, TestExecutionResult result) {
        UniqueId id = node.getUniqueIdObject();
        TestClass testClass = redirected.get(id);
        if (result.getStatus() == TestExecutionResult.Status.FAILED && SdkSystemProperties.isKeepingKeys()) {
            System.err.println("Polyqueue: " + node.getDisplayName() + " failed with dummy AWS and Alibaba keys. "
                    + SdkSystemProperties.KEPT_FOR_APPLICATION);
        }
        try {
            if (testClass != null) {
                cleanUp(testClass);
            }
            beginTeardownAfterLastChild(id);
        } finally {
            SdkSystemProperties.testFinished(id);
            QueueHosts.testFinished(id);
        }
    }

    @Override
    public void executionSkipped(TestIdentifier node, String reason) {
        beginTeardownAfterLastChild(node.getUniqueIdObject());
    }

    /** An extension that is registered after ours, such as Micronaut's, stops its application before ours is called. */
    private void beginTeardownAfterLastChild(UniqueId child) {
        Optional.ofNullable(byLastChild.get(child))
                .map(accounts::get)
                .ifPresent(account -> account.polyqueue().beginTeardown());
    }

    private void cleanUp(TestClass testClass) {
        AccountHandover.withdraw(testClass.id.toString());
        SdkSystemProperties.release(testClass.id);
        Optional.ofNullable(accounts.remove(testClass.id)).ifPresent(ManagedAccount::close);
        if (usesQuarkusAccount(testClass)
                && accounts.get(testClass.type().getClassLoader()) instanceof ManagedAccount account) {
            if (testClass.annotation().isEmpty()) { // no extension has reset it
                account.polyqueue().reset();
            }
            account.polyqueue().beginTeardown(); // the application may stop before its next class, if any
        }
    }

    /** Quarkus has stopped its applications by now. */
    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        try {
            accounts.values().forEach(ManagedAccount::close);
        } finally {
            accounts.clear();
            quarkusApplications = Map.of();
            redirected = Map.of();
            byLastChild = Map.of();
            guarded = Set.of();
            SdkSystemProperties.release(this);
        }
    }
}
