package dev.polyqueue;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.CanBeAnnotated.Predicates.annotatedWith;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.codeUnits;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.platform.http.JsonBody;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Clock;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.xml.stream.XMLInputFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.data.repository.Repository;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.InitBinder;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;

/** Rules for the dependencies between packages. */
@AnalyzeClasses(packages = "dev.polyqueue", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    private static final String SQS = "dev.polyqueue.api.aws.sqs..";
    private static final String SNS = "dev.polyqueue.api.aws.sns..";
    private static final String LAMBDA = "dev.polyqueue.api.aws.lambda..";

    /** From the bottom up. */
    private static final List<String> LAYERS =
            List.of("cache", "launcher", "engine", "platform", "provisioning", "security", "api", "admin", "command");

    @ArchTest
    static final ArchRule NO_DEPENDENCY_POINTS_UPWARDS = classes()
            .should(new ArchCondition<JavaClass>("depend only on their own layer and those below it: " + LAYERS) {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                    type.getDirectDependenciesFromSelf().stream()
                            .filter(use -> layerOf(use.getTargetClass()) > layerOf(type))
                            .forEach(use -> events.add(SimpleConditionEvent.violated(use, use.getDescription())));
                }
            });

    /** Libraries are below all layers, and the root package, which starts the application, is above them. */
    private static int layerOf(JavaClass type) {
        String name = type.getBaseComponentType().getName();
        if (!name.startsWith("dev.polyqueue.")) {
            return -1;
        }
        return IntStream.range(0, LAYERS.size())
                .filter(layer -> name.startsWith("dev.polyqueue." + LAYERS.get(layer) + "."))
                .findFirst()
                .orElse(LAYERS.size());
    }

    @ArchTest
    static final ArchRule ENGINE_KNOWS_NO_HTTP = noClasses()
            .that()
            .resideInAPackage("dev.polyqueue.engine..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "org.springframework.web..", "org.springframework.http..", "jakarta.servlet..", "java.net.http..");

    /** The packages that implement transactions and statements for the others. */
    private static final String[] DATABASE_SUPPORT = {
        "dev.polyqueue.engine.transaction..",
        "dev.polyqueue.engine.citus..",
        "dev.polyqueue.platform.database..",
        "dev.polyqueue.platform.cluster..",
        "dev.polyqueue.platform.postgres.."
    };

    @ArchTest
    static final ArchRule ONLY_SERVICES_BEGIN_TRANSACTIONS = noClasses()
            .that(not(belongTo(annotatedWith(Service.class))))
            .and()
            .resideOutsideOfPackages(DATABASE_SUPPORT)
            .should()
            .dependOnClassesThat(
                    belongToAnyOf(Transactional.class, TransactionOperations.class, TransactionTemplate.class))
            .orShould()
            .accessTargetWhere(method(TransactionRunner.class, "call")
                    .or(method(TransactionExecutor.class, "submit"))
                    .or(method(ShardRunner.class, "poll|maintain")));

    @ArchTest
    static final ArchRule ONLY_REPOSITORIES_HOLD_STATEMENTS = noClasses()
            .that(not(belongTo(annotatedWith(org.springframework.stereotype.Repository.class))))
            .and()
            .resideOutsideOfPackages(DATABASE_SUPPORT)
            .should()
            .dependOnClassesThat(assignableTo(JdbcClient.class))
            .orShould()
            .accessTargetWhere(method(EntityManager.class, "create.*Query"));

    @ArchTest
    static final ArchRule JDBC_CLIENT_RUNS_ALL_SQL = noClasses()
            .that(not(belongTo(nameMatching(".*\\.platform\\.("
                    + "database\\.SupervisedConnection" // lies beneath JdbcClient
                    + "|database\\.ConnectionPooler" // examines how the driver prepares statements
                    + "|database\\.LoginDataSource" // runs the user's init SQL, which may or may not return rows
                    + "|cluster\\.PostgresWakeupNotifier" // LISTEN needs the driver's own connection
                    + "|postgres\\.Cluster" // sets a password, and Spring would log and quote the statement
                    + ")|.*\\.ShardHoldingTemplate")))) // lies beneath JdbcClient too
            .should()
            .dependOnClassesThat(assignableTo(Statement.class)
                    .or(assignableTo(JdbcOperations.class))
                    .or(assignableTo(NamedParameterJdbcOperations.class)))
            .orShould()
            .accessTargetWhere(method(Connection.class, "createStatement|prepare.*")
                    .or(method(EntityManager.class, "createNativeQuery")));

    private static DescribedPredicate<JavaAccess<?>> method(Class<?> owner, String namePattern) {
        return DescribedPredicate.describe(
                owner.getSimpleName() + "." + namePattern,
                access -> access.getTargetOwner().isAssignableTo(owner)
                        && access.getName().matches(namePattern));
    }

    /** Packages below {@code dev.polyqueue}, without their subpackages, and single classes. */
    private static DescribedPredicate<JavaClass> listed(String... names) {
        return DescribedPredicate.describe(
                "listed in " + List.of(names),
                type -> Stream.of(names)
                        .map(name -> "dev.polyqueue." + name)
                        .anyMatch(name -> type.getPackageName().equals(name)
                                || type.getName().split("\\$", -1)[0].equals(name)));
    }

    private static final DescribedPredicate<JavaClass> FUTURE =
            assignableTo(Future.class).or(assignableTo(CompletionStage.class));

    /** Other code may only pass a future straight to {@code Futures.await}. */
    @ArchTest
    static final ArchRule ONLY_MESSAGE_WRITES_AND_WAITS_USE_FUTURES = noClasses()
            .that(not(listed(
                    // The engine's writes and waits
                    "engine.concurrent",
                    "engine.transaction",
                    "engine.message.MemoryBudget",
                    "engine.message.service",
                    "engine.message.receiver",
                    "engine.message.store",
                    "engine.message.batch",
                    "engine.message.deadletter.move.DueDeadLetterService",
                    "engine.message.search.NextVisibleFinder",
                    "engine.topic",
                    "engine.time.AlarmScheduler",
                    "engine.testtools.ServerConsumers",
                    // Sending, receiving and deleting through the APIs
                    "platform.dispatch",
                    "api.TopicAdminAdapter",
                    "api.aws.sqs.message",
                    "api.aws.sqs.batch",
                    "api.aws.sns.publish",
                    "api.aws.sns.provisioning.SnsTopicAdminAdapter",
                    "api.oci.message",
                    "api.mns.message",
                    "api.mns.json",
                    "api.mns.topic",
                    "api.mns.provisioning.MnsTopicAdminAdapter",
                    "admin.console.send",
                    "admin.testtools.fault",
                    // Waiting for endpoints and functions
                    "platform.push",
                    "api.aws.sns.delivery",
                    "api.aws.sns.http",
                    "api.aws.sns.function",
                    "api.aws.lambda.invoke",
                    "api.aws.lambda.poll",
                    "api.mns.push",
                    "admin.testtools.trigger.OrphanedTriggerReaper",
                    // Waiting for clients, for processes, or briefly for a query that goes on
                    "platform.http",
                    "platform.database",
                    "platform.postgres",
                    "platform.metrics.ScrapeQuery",
                    "admin.console.queue.QueueCountCache",
                    "admin.testtools.check.EventStream",
                    "admin.testtools.DatabaseBulkhead",
                    "admin.testtools.account.TestAccountConfiguration",
                    "cache")))
            .or()
            .haveNameMatching(".*(Peek|Stats|Query|Search|Browse|Count)(Service|Controller)(\\$.*)?")
            .should()
            .dependOnClassesThat(FUTURE)
            .because("a read blocks and returns its result");

    /** Covers the classes that both write and read. A receive near the in-flight limit has to wait for a count. */
    @ArchTest
    static final ArchRule NO_METHOD_WRAPS_A_READ_IN_A_FUTURE = methods()
            .that()
            .haveRawReturnType(FUTURE)
            .and()
            .areDeclaredInClassesThat(not(listed("api.aws.sqs.message.InFlightLimit")))
            .should(new ArchCondition<JavaMethod>("not read or count messages") {
                @Override
                public void check(JavaMethod method, ConditionEvents events) {
                    method.getAccessesFromSelf().stream()
                            .filter(access -> access.getTarget()
                                    .getFullName()
                                    .matches(".*\\.(Message(Query|Search)Service\\.|MessageService\\.count).*"))
                            .forEach(access ->
                                    events.add(SimpleConditionEvent.violated(access, access.getDescription())));
                }
            });

    /** The packages {@code cache} and {@code launcher} run without the jar's libraries. */
    @ArchTest
    static final ArchRule LIBRARIES_CREATE_DIGESTS = noClasses()
            .that(not(listed("cache", "launcher")))
            .should()
            .accessTargetWhere(method(MessageDigest.class, "getInstance").or(method(Mac.class, "getInstance")))
            .because("commons-codec has DigestUtils and HmacUtils");

    @ArchTest
    static final ArchRule FEW_CLASSES_CREATE_THREADS = noClasses()
            .that(not(listed(
                    "engine.concurrent",
                    "engine.transaction",
                    "engine.time.AlarmScheduler",
                    "engine.topic.Dispatcher",
                    "api.aws.lambda.poll.PollerSupervisor",
                    "admin.testtools.TestToolsConfiguration",
                    "admin.testtools.account.KeptServer",
                    "platform",
                    "platform.cluster",
                    "platform.database",
                    "platform.postgres",
                    "platform.push",
                    "platform.http.AllowedHosts",
                    "platform.metrics.ScrapeQuery",
                    "command.Interruption",
                    "command.ServerClient",
                    "launcher",
                    "cache")))
            .should()
            .accessTargetWhere(method(Thread.class, "<init>|ofPlatform|ofVirtual|startVirtualThread")
                    .or(method(Timer.class, "<init>"))
                    .or(method(Executor.class, "<init>"))
                    .or(method(Executors.class, "new.*"))
                    .or(method(ThreadFactory.class, "newThread"))
                    .or(method(WorkerPool.class, "fixed|threadPerCall"))
                    .or(method(TransactionExecutor.class, "<init>")));

    @ArchTest
    static final ArchRule NOTHING_RUNS_ON_THE_COMMON_POOL = noClasses()
            .should()
            .accessTargetWhere(method(CompletionStage.class, ".*Async|delayedExecutor|defaultExecutor")
                    .and(DescribedPredicate.describe(
                            "without an executor",
                            access -> access.getTarget() instanceof CodeUnitAccessTarget target
                                    && target.getRawParameterTypes().stream().noneMatch(type(Executor.class))))
                    .or(method(ForkJoinPool.class, ".*"))
                    .or(method(ForkJoinTask.class, ".*"))
                    .or(method(Object.class, "parallel(Stream|Sort|Prefix|SetAll)?")))
            .because("its size depends on the machine, and one task that blocks can hold up all others");

    @ArchTest
    static final ArchRule CACHES_DO_NOT_USE_THE_COMMON_POOL = codeUnits()
            .should(new ArchCondition<JavaCodeUnit>("give each Caffeine cache an executor") {
                @Override
                public void check(JavaCodeUnit code, ConditionEvents events) {
                    if (calls(code, "newBuilder") > calls(code, "executor")) {
                        events.add(SimpleConditionEvent.violated(
                                code, code.getFullName() + " needs executor(Runnable::run)"));
                    }
                }

                private long calls(JavaCodeUnit code, String name) {
                    return code.getMethodCallsFromSelf().stream()
                            .filter(method(Caffeine.class, name))
                            .count();
                }
            });

    @ArchTest
    static final ArchRule EXCEPTIONS_END_IN_EXCEPTION =
            classes().that().areAssignableTo(Exception.class).should().haveSimpleNameEndingWith("Exception");

    @ArchTest
    static final ArchRule NOTHING_COMMITS_MANUALLY = noClasses().should().callMethod(Connection.class, "commit");

    @ArchTest
    static final ArchRule ONLY_THE_LISTENER_AND_THE_DATABASE_WIRING_HOLD_CONNECTIONS = noClasses()
            .that()
            .resideOutsideOfPackages("dev.polyqueue.platform.database..", "dev.polyqueue.platform.postgres..")
            .and(not(nameMatching(".*\\.PostgresWakeupNotifier.*")))
            .should()
            .callMethodWhere(target(owner(type(Connection.class))));

    @ArchTest
    static final ArchRule ENGINE_DEPENDS_ON_NO_OTHER_POLYQUEUE_PACKAGE = noClasses()
            .that()
            .resideInAPackage("dev.polyqueue.engine..")
            .should()
            .dependOnClassesThat(
                    resideInAPackage("dev.polyqueue..").and(resideOutsideOfPackage("dev.polyqueue.engine..")));

    @ArchTest
    static final ArchRule APIS_DO_NOT_KNOW_EACH_OTHER =
            slices().matching("dev.polyqueue.api.(aws|oci|mns)..").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule SHARED_AWS_CODE_DOES_NOT_DEPEND_ON_A_SERVICE = noClasses()
            .that(resideInAPackage("dev.polyqueue.api.aws..").and(resideOutsideOfPackages(SQS, SNS, LAMBDA)))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(SQS, SNS, LAMBDA);

    @ArchTest
    static final ArchRule SQS_DOES_NOT_DEPEND_ON_SNS_OR_LAMBDA = noClasses()
            .that()
            .resideInAPackage(SQS)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(SNS, LAMBDA);

    @ArchTest
    static final ArchRule LAMBDA_DOES_NOT_DEPEND_ON_SNS = noClasses()
            .that()
            .resideInAPackage(LAMBDA)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(SNS);

    @ArchTest
    static final ArchRule SNS_USES_SQS_ONLY_TO_DELIVER_TO_QUEUES = noClasses()
            .that()
            .resideInAPackage(SNS)
            .should()
            .dependOnClassesThat(resideInAPackage(SQS)
                    .and(not(nameMatching(".*\\.(QueueArn|QueueNames|QueueAttribute|SqsServiceSender)"))))
            .because("code that both APIs need belongs in api.aws");

    @ArchTest
    static final ArchRule OCI_USES_THE_ENGINE_AND_THE_WEB_ONLY = usesTheEngineAndTheWebOnly("dev.polyqueue.api.oci..");

    @ArchTest
    static final ArchRule MNS_USES_THE_ENGINE_AND_THE_WEB_ONLY = usesTheEngineAndTheWebOnly("dev.polyqueue.api.mns..");

    private static ArchRule usesTheEngineAndTheWebOnly(String api) {
        return noClasses()
                .that()
                .resideInAPackage(api)
                .should()
                .dependOnClassesThat(resideInAPackage("dev.polyqueue..")
                        .and(resideOutsideOfPackages(
                                api,
                                "dev.polyqueue.engine..",
                                "dev.polyqueue.security",
                                "dev.polyqueue.security.keys..",
                                "dev.polyqueue.provisioning..",
                                "dev.polyqueue.platform.openapi",
                                "dev.polyqueue.platform.metrics",
                                "dev.polyqueue.platform.push",
                                "dev.polyqueue.platform.spelling",
                                "dev.polyqueue.platform.text",
                                "dev.polyqueue.platform.yaml..",
                                "dev.polyqueue.api",
                                "dev.polyqueue.platform.dispatch",
                                "dev.polyqueue.platform.http",
                                "dev.polyqueue.platform.settings..")));
    }

    @ArchTest
    static final ArchRule QUEUE_FILES_DO_NOT_DEPEND_ON_APIS = noClasses()
            .that()
            .resideInAPackage("dev.polyqueue.provisioning..")
            .should()
            .dependOnClassesThat(resideInAPackage("dev.polyqueue..")
                    .and(resideOutsideOfPackages(
                            "dev.polyqueue.provisioning..",
                            "dev.polyqueue.engine..",
                            "dev.polyqueue.platform.spelling",
                            "dev.polyqueue.platform.text",
                            "dev.polyqueue.platform.yaml..",
                            "dev.polyqueue.platform.log",
                            "dev.polyqueue.platform.settings..",
                            "dev.polyqueue.platform.http")));

    @ArchTest
    static final ArchRule KEYS_DO_NOT_DEPEND_ON_APIS = noClasses()
            .that()
            .resideInAPackage("dev.polyqueue.security.keys..")
            .should()
            .dependOnClassesThat(resideInAPackage("dev.polyqueue..")
                    .and(resideOutsideOfPackages(
                            "dev.polyqueue.security.keys..", "dev.polyqueue.engine..", "dev.polyqueue.platform..")));

    @ArchTest
    static final ArchRule ONLY_FILE_READERS_USE_THE_YAML_AND_HOCON_PARSERS = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "dev.polyqueue",
                    "dev.polyqueue.api.aws.sqs.elasticmq",
                    "dev.polyqueue.platform.text",
                    "dev.polyqueue.platform.yaml..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.snakeyaml..", "com.typesafe.config..")
            .because("the APIs get parsed values, whatever the format of the file");

    /**
     * Any other class gets its parser from {@code JsonBody.open}, which knows the caller, the limits and the memory
     * budget. Do not list a class that reads anything from a request.
     */
    @ArchTest
    static final ArchRule ONLY_JSON_BODY_PARSES_REQUEST_JSON = noClasses()
            .that(not(listed(
                    "platform.http.JsonBody",
                    // Trees of what the server has written itself
                    "engine.sql.JsonMapConverter",
                    "platform.database.DatabaseStatistics",
                    "api.oci.resource.DefinedTags",
                    "api.oci.resource.DeletedResourceFinder",
                    "admin.testtools.account.AccountProvisioner",
                    "platform.openapi.Supplement",
                    "provisioning.FileRecord",
                    "admin.console.erase.ErasureDetails",
                    "admin.console.preview.Preview",
                    "command.ServerClient",
                    // Streams with other syntax rules
                    "api.aws.filter.Element",
                    "api.aws.lambda.invoke.ErrorObject")))
            .should()
            .accessTargetWhere(method(ObjectMapper.class, "read(Tree|Values?|er.*)|create.*Parser")
                    .or(method(ObjectReader.class, "read.*|create.*Parser"))
                    .or(method(TokenStreamFactory.class, "create.*Parser"))
                    .and(DescribedPredicate.describe(
                            "without a parser",
                            access -> !(access.getTarget() instanceof CodeUnitAccessTarget target
                                    && target.getRawParameterTypes().stream().anyMatch(type(JsonParser.class))))));

    /** These keep only a few values. {@code JsonText} also builds trees of limited size, from stored messages. */
    @ArchTest
    static final ArchRule FEW_CLASSES_SCAN_JSON_OUTSIDE_THE_MEMORY_BUDGET = noClasses()
            .that(not(listed(
                    "platform.http.JsonBody",
                    "api.aws.protocol.Json",
                    "api.aws.lambda.poll.BatchResponse",
                    "admin.console.send.ImportReader",
                    "admin.JsonText")))
            .should()
            .accessTargetWhere(method(JsonBody.class, "scan"));

    @ArchTest
    static final ArchRule FEW_CLASSES_PARSE_XML_OR_USE_ANOTHER_JSON_LIBRARY = noClasses()
            .that(not(listed("api.mns.xml.XmlReader", "admin.MessageBodies", "platform.openapi")))
            .should()
            .dependOnClassesThat(assignableTo(XMLInputFactory.class)
                    .or(resideInAnyPackage(
                            "javax.xml.parsers..",
                            "jakarta.xml.bind..",
                            "com.fasterxml.jackson.core..",
                            "com.fasterxml.jackson.databind..",
                            "org.springframework.boot.json..",
                            "net.minidev..")));

    @ArchTest
    static final ArchRule THE_CACHE_USES_ONLY_THE_JDK = classes()
            .that()
            .resideInAPackage("dev.polyqueue.cache")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("dev.polyqueue.cache", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule THE_LAUNCHER_USES_ONLY_THE_JDK_AND_THE_CACHE = classes()
            .that()
            .resideInAPackage("dev.polyqueue.launcher")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("dev.polyqueue.launcher", "dev.polyqueue.cache", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule PACKAGES_HAVE_NO_CYCLES =
            slices().matching("dev.(**)").should().beFreeOfCycles();

    /**
     * By name: types that are generated, or used only by a build, a test of another package, or for a constant or a
     * local variable.
     */
    @ArchTest
    static final ArchRule PUBLIC_TYPES_ARE_USED_BY_OTHER_PACKAGES = classes()
            .that()
            .arePublic()
            .and()
            .areTopLevelClasses()
            .and(not(type(PolyqueueApplication.class)))
            .and(
                    not(
                            nameMatching(
                                    ".*\\.(ApiDocument|FifoTopicRepository|FilterVisitor|JsonApi|Limits|(Failover|Lingering)SocketFactory|PasswordFile|LoginPaths|FilterExpressionValidator|TagsValidator|OciResource|CapabilityDetails|MessageGroupLocks|MessageMaintenanceService|MnsPushRequests|ServerProtocol|OpenApiConfiguration|QueueLoader|RedrivePolicy|TestToolsPaths)")))
            .should(new ArchCondition<JavaClass>("be used by another package") {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                    boolean used = type.getPackage().getClasses().stream()
                            .filter(each -> each.equals(type) || each.getName().startsWith(type.getName() + "$"))
                            .flatMap(each -> each.getDirectDependenciesToSelf().stream())
                            .anyMatch(use ->
                                    !use.getOriginClass().getPackageName().equals(type.getPackageName()));
                    events.add(new SimpleConditionEvent(type, used, type.getName() + " can be package-private"));
                }
            });

    @ArchTest
    static final ArchRule ONLY_OCI_FILTERS_USE_ANTLR = noClasses()
            .that()
            .resideOutsideOfPackage("dev.polyqueue.api.oci.filter..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.antlr..");

    @ArchTest
    static final ArchRule ONLY_THE_ENGINE_AND_ITS_WIRING_TOUCH_JDBC = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "dev.polyqueue.engine..",
                    "dev.polyqueue.platform.cluster..",
                    "dev.polyqueue.platform.database..",
                    "dev.polyqueue.platform.postgres..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.sql..", "javax.sql..", "org.postgresql..", "org.springframework.jdbc..");

    @ArchTest
    static final ArchRule ONLY_THE_ENGINE_AND_ITS_WIRING_USE_JPA = noClasses()
            .that()
            .resideOutsideOfPackages("dev.polyqueue.engine..", "dev.polyqueue.platform.database..")
            .should()
            .dependOnClassesThat(
                    resideInAnyPackage("jakarta.persistence..", "org.hibernate..", "org.springframework.data..")
                            .and(resideOutsideOfPackage("org.hibernate.validator.."))); // which is not part of JPA

    @ArchTest
    static final ArchRule ENTITIES_AND_THEIR_REPOSITORIES_STAY_BESIDE_THEIR_SERVICES = classes()
            .that()
            .areAnnotatedWith(Entity.class)
            .or()
            .areAssignableTo(Repository.class)
            .should()
            .bePackagePrivate();

    @ArchTest
    static final ArchRule ONLY_THE_CLOCK_READS_THE_TIME = noClasses()
            .that()
            .resideOutsideOfPackages("dev.polyqueue.engine.time..", "dev.polyqueue.cache") // for the dates of files
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethodWhere(target(name("now")).and(target(owner(resideInAPackage("java.time..")))))
            .orShould()
            .callMethodWhere(target(nameMatching("(system|tick).*"))
                    .and(target(owner(type(Clock.class).or(type(InstantSource.class))))))
            .orShould()
            .callConstructor(Date.class);

    @ArchTest
    static final ArchRule JACKSON_IS_JACKSON_3 = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.fasterxml.jackson.databind..", "com.fasterxml.jackson.core..");

    @ArchTest
    static final ArchRule NO_CLASS_IS_NAMED_IMPL_UTIL_HELPER_MANAGER_OR_BASE = noClasses()
            .should()
            .haveNameMatching(".*(Impl|Util|Utils|Helper|Manager)")
            .orShould()
            .haveNameMatching(".*\\.Base[A-Z][^.]*"); // Base64 is allowed

    /** These endings are not plurals, or are the usual names for a group of values. */
    private static final DescribedPredicate<JavaClass> BARE_PLURAL = resideInAPackage("dev.polyqueue..")
            .and(nameMatching(".*(?<!Acces|Statu|Metric|Statistic|Setting|Limit|Timeout)s"))
            .as("a bare plural");

    @ArchTest
    static final ArchRule NO_COMPONENT_IS_A_BARE_PLURAL = classes()
            .that(BARE_PLURAL)
            .should()
            .notBeMetaAnnotatedWith(Component.class)
            .because("a bean's name should say its role");

    @ArchTest
    static final ArchRule NO_BEAN_METHOD_RETURNS_A_BARE_PLURAL = noMethods()
            .that()
            .areAnnotatedWith(Bean.class)
            .should()
            .haveRawReturnType(BARE_PLURAL)
            .because("a bean's name should say its role");

    @ArchTest
    static final ArchRule NO_API_HAS_A_BINDER_METHOD = noMethods()
            .that()
            .areDeclaredInClassesThat()
            .resideInAPackage("dev.polyqueue.api..")
            .should()
            .beAnnotatedWith(InitBinder.class)
            .because("Spring searches its annotations again for every request; see ApiBinderFactory");
}
