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
 * Runs the tests of a class against Polyqueue, and points the application at it. Tests, lifecycle methods and
 * constructors can have a parameter of type {@link Polyqueue}.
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
 * <p>Oracle's and Alibaba's SDKs take no endpoint from system properties. In Spring, their client beans are replaced.
 * Other clients need {@link Polyqueue#endpoint}. Their requests to the real OCI Queue and MNS are refused until the JVM
 * exits, except for those of the MNS SDK on Java 17 or through a proxy of its own.
 *
 * <p>The server comes from the first of these that is available: the running server at {@code POLYQUEUE_URL}, the image
 * {@code POLYQUEUE_IMAGE}, the jar {@code POLYQUEUE_JAR}, or the jar of this library's release. System properties
 * such as {@code polyqueue.url} take precedence over these variables. All tests in a JVM share the server. One started
 * from a jar is kept for the next run, unless {@code CI} or {@code POLYQUEUE_EPHEMERAL} is set.
 *
 * <p>A test fails if it has injected a fault that hit no request. Any other failure gets the latest events and
 * requests of the account as a suppressed exception. The server's warnings about the account are printed to standard
 * error after each test.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith({RealKeysCondition.class, PolyqueueExtension.class})
@ResourceLock(providers = AccountLocks.class)
public @interface PolyqueueTest {

    /** The queue file that declares the queues to create, as a class path resource or a file path. */
    String queues() default "";

    /** Which tests share an account. */
    Account account() default Account.AUTO;

    /**
     * Whether to set {@code aws.endpointUrlSqs}, {@code aws.endpointUrlSns}, {@code aws.endpointUrlSts},
     * {@code aws.region}, {@code aws.accessKeyId} and {@code aws.secretAccessKey} while the class runs, for clients
     * such as {@code SqsClient.create()}. A JVM has only one set of system properties, so turn this off for tests that
     * should run in parallel. With Quarkus and Micronaut, they are always set. {@code aws.endpointUrlLambda} is set
     * with them, unless you have an endpoint for Lambda or for all services. So are Alibaba's
     * {@code alibabacloud.*} credentials.
     */
    boolean systemProperties() default true;

    /**
     * How long a reset waits for in-flight messages, such as {@code 500ms}. The default is
     * {@code POLYQUEUE_RESET_TIMEOUT}, or 3 seconds if that is unset.
     */
    String resetTimeout() default "";

    /**
     * The scope of an account. Tests that share one run sequentially, and it is {@linkplain Polyqueue#reset reset}
     * after each.
     */
    enum Account {
        /**
         * Chooses the scope from the test class:
         *
         * <ul>
         *   <li>With Spring or Quarkus, one account per application, which several classes may share.
         *   <li>{@link #SHARED} with Micronaut, with one test instance per class, or if a {@code @BeforeAll} method
         *       has a {@link Polyqueue} parameter.
         *   <li>Otherwise, {@link #PER_TEST}.
         * </ul>
         */
        AUTO,

        /** An account for each test. The class fails if its application outlives a test, as described for {@link #AUTO}. */
        PER_TEST,

        /**
         * One account for the class, for an application that is started once. It exists before any extension runs.
         * With Spring and Quarkus, the same as {@link #AUTO}.
         */
        SHARED,

        /**
         * The default accounts of all APIs, for an application whose credentials cannot be changed. A reset also
         * removes the messages of anything else that uses them on the same server. They are never deleted.
         */
        DEFAULT
    }
}
