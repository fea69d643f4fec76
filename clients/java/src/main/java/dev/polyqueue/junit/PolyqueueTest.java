package dev.polyqueue.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs a test class against Polyqueue, and points your application at it. Test methods, lifecycle methods and
 * constructors can declare a {@link Polyqueue} parameter.
 *
 * <pre>
 * &#64;SpringBootTest
 * &#64;PolyqueueTest(queues = "queues.yaml")
 * class BillingTest {
 *
 *     &#64;Test
 *     void billsAnOrder(&#64;Autowired SqsTemplate sqs, Polyqueue polyqueue) {
 *         sqs.send("orders", new Order("42", 10));
 *
 *         polyqueue.expect(sent("invoices").field("orderId", "42").exactly(1));
 *     }
 * }
 * </pre>
 *
 * <p>The OCI and MNS SDKs do not read an endpoint from system properties. In Spring, their client beans are replaced.
 * Elsewhere, configure those clients with {@link Polyqueue#endpoint}. Requests to the real SQS, SNS, Lambda, OCI Queue
 * and MNS services are blocked until the JVM exits, unless an Alibaba SDK is configured with its own proxy. Tests
 * without this annotation can still call AWS, unless a Spring or Quarkus application with it may still be running.
 *
 * <p>The tests use the first of these that is available: the running server at {@code POLYQUEUE_URL}, the image
 * {@code POLYQUEUE_IMAGE}, the jar {@code POLYQUEUE_JAR}, or the jar that matches this library's release. System
 * properties such as {@code polyqueue.url} take precedence over these environment variables. All tests in a JVM share
 * the server. A server started from a jar keeps running for the next test run, unless {@code CI} or
 * {@code POLYQUEUE_EPHEMERAL} is set.
 *
 * <p>A test fails if it injects a fault that never hits a request. Any other failure includes the account's latest
 * events and requests as a suppressed exception. The server's warnings about the account are printed to standard error
 * after each test.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith({RealKeysCondition.class, PolyqueueExtension.class})
@ResourceLock(providers = AccountLocks.class)
public @interface PolyqueueTest {

    /**
     * The queue files, CloudFormation or SAM templates, or {@code cdk.out} directory that declare the queues to create,
     * as class path resources or file paths.
     */
    String[] queues() default {};

    /** Values for the template's parameters and imports, such as {@code "Stage=test"}. */
    String[] parameters() default {};

    /** Which tests share an account. */
    Account account() default Account.AUTO;

    /**
     * Whether to set {@code aws.endpointUrlSqs}, {@code aws.endpointUrlSns}, {@code aws.endpointUrlSts},
     * {@code aws.region}, {@code aws.accessKeyId} and {@code aws.secretAccessKey} while the class runs, for clients
     * such as {@code SqsClient.create()}. A JVM has only one set of system properties, so turn this off for tests that
     * should run in parallel. With Quarkus and Micronaut, the properties are always set.
     *
     * <p>This also sets the {@code alibabacloud.*} credentials, and sets {@code aws.endpointUrlLambda} unless you have
     * configured an endpoint for Lambda or for all services.
     */
    boolean systemProperties() default true;

    /**
     * How long a reset waits for in-flight messages, such as {@code 500ms}. The default is
     * {@code POLYQUEUE_RESET_TIMEOUT}, or 3 seconds if that is unset.
     */
    String resetTimeout() default "";

    /**
     * The scope of an account. Tests that share one run sequentially, and the account is
     * {@linkplain Polyqueue#reset reset} after each test.
     */
    enum Account {
        /**
         * Chooses the scope from the test class:
         *
         * <ul>
         *   <li>With Spring or Quarkus, one account per application, which test classes can share.
         *   <li>{@link #SHARED} with Micronaut, with one test instance per class, or if a {@code @BeforeAll} method
         *       has a {@link Polyqueue} parameter.
         *   <li>Otherwise, {@link #PER_TEST}.
         * </ul>
         */
        AUTO,

        /**
         * A new account for each test. The class fails if its application outlives a single test; see {@link #AUTO}.
         */
        PER_TEST,

        /**
         * One account for the class, for an application that is started once. The account is created before any
         * extension runs. With Spring and Quarkus, this is the same as {@link #AUTO}.
         */
        SHARED,

        /**
         * Each API's default account, for an application whose credentials cannot be changed. A reset also removes the
         * messages of any other application that uses these accounts on the same server. The accounts are never
         * deleted.
         */
        DEFAULT
    }
}
