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
 * <p>The server is the one at {@code POLYQUEUE_URL}. Without that variable, one is started for the JVM: from the image
 * {@code POLYQUEUE_IMAGE}, or else from the jar {@code POLYQUEUE_JAR}, or else from the jar that this library depends
 * on. A server from a jar is kept for the next run, unless {@code CI} or {@code POLYQUEUE_EPHEMERAL} is set. System
 * properties such as {@code polyqueue.url} take precedence over the first three variables.
 *
 * <p>A test fails if it has injected a fault that hit no request. Any other failure gets the latest events and
 * requests of the account as a suppressed exception.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith({RealKeysCondition.class, PolyqueueExtension.class})
@ResourceLock(providers = AccountLocks.class)
public @interface PolyqueueTest {

    /** A queue file with the queues to create: its name on the class path, or else its path. */
    String queues() default "";

    /** Which tests share an account. */
    Account account() default Account.AUTO;

    /**
     * Whether to set {@code aws.endpointUrlSqs}, {@code aws.endpointUrlSns}, {@code aws.endpointUrlSts},
     * {@code aws.region}, {@code aws.accessKeyId} and {@code aws.secretAccessKey} while the class runs, for clients
     * such as {@code SqsClient.create()}. A JVM has only one set of system properties, so turn this off for tests that
     * are to run in parallel. With Quarkus and Micronaut, they are always set.
     */
    boolean systemProperties() default true;

    /**
     * How long a reset waits for messages in flight, such as {@code 500ms}. By default
     * {@code POLYQUEUE_RESET_TIMEOUT}, or else 3 seconds.
     */
    String resetTimeout() default "";

    /** Tests that share an account run one after another, and it is {@linkplain Polyqueue#reset reset} after each. */
    enum Account {
        /**
         * With Spring and Quarkus, one account for the application, which classes may share. {@link #PER_CLASS} with
         * Micronaut, if a {@code @BeforeAll} method has a parameter of type {@link Polyqueue}, or if there is one test
         * instance for the class. Otherwise, one account for each test.
         */
        AUTO,

        /**
         * One account for the class, for an application that is started once. It exists before any extension runs.
         * With Spring and Quarkus, the same as {@link #AUTO}.
         */
        PER_CLASS,

        /**
         * The default accounts of the three APIs, for an application whose credentials cannot be changed. Everything
         * else that uses them on the same server loses its messages too. They are never deleted.
         */
        DEFAULT
    }
}
