package dev.polyqueue.api.oci.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.oracle.bmc.auth.BasicAuthenticationDetailsProvider;
import com.oracle.bmc.auth.SimpleAuthenticationDetailsProvider;
import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.CreateQueueDetails;
import com.oracle.bmc.queue.model.OperationStatus;
import com.oracle.bmc.queue.model.Queue;
import com.oracle.bmc.queue.model.UpdateQueueDetails;
import com.oracle.bmc.queue.model.WorkRequest;
import com.oracle.bmc.queue.requests.CreateQueueRequest;
import com.oracle.bmc.queue.requests.DeleteQueueRequest;
import com.oracle.bmc.queue.requests.GetQueueRequest;
import com.oracle.bmc.queue.requests.GetWorkRequestRequest;
import com.oracle.bmc.queue.requests.UpdateQueueRequest;
import com.oracle.bmc.waiter.FixedTimeDelayStrategy;
import com.oracle.bmc.waiter.MaxTimeTerminationStrategy;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A running server and Oracle's SDK clients for it, with shortcuts for what tests do with queues. */
public final class Oci {

    /** The compartment of queues for which a test names no other. */
    public static final String COMPARTMENT = "ocid1.compartment.oc1..tests";

    /** Tests that move the clock share an account and take turns at it. */
    public static final String CLOCK = "the clock of the OCI tests";

    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final TestServer server;
    private final String account;
    private final RawOci http;
    private final QueueAdminClient admin;
    private final QueueClient data;

    private Oci(TestServer server) {
        this(server, Clients.caller(), Tenancies.DEFAULT_ACCOUNT, new RawOci(server.url()));
    }

    private Oci(TestServer server, BasicAuthenticationDetailsProvider caller, String account, RawOci http) {
        this.server = server;
        this.account = account;
        this.admin = Clients.admin(server.url(), caller);
        this.data = Clients.data(server.url(), caller);
        this.http = http;
    }

    /** Uses the server that all tests share. */
    public static Oci shared() {
        return Shared.OCI;
    }

    /** Uses an account whose clock stands still. Only tests that hold the lock {@link #CLOCK} may move it. */
    public static Oci withClock() {
        return WithClock.OCI;
    }

    public static Oci on(TestServer server) {
        return new Oci(server);
    }

    public TestServer server() {
        return server;
    }

    public QueueAdminClient admin() {
        return admin;
    }

    public QueueClient data() {
        return data;
    }

    public RawOci http() {
        return http;
    }

    public static String newName() {
        return "oci-queue-" + NUMBER.incrementAndGet();
    }

    /** A new queue with all defaults. */
    public TestQueue queue() {
        return queue(settings -> {});
    }

    /** A new queue with other settings. */
    public TestQueue queue(Consumer<CreateQueueDetails.Builder> settings) {
        CreateQueueDetails.Builder details =
                CreateQueueDetails.builder().displayName(newName()).compartmentId(COMPARTMENT);
        settings.accept(details);
        return new TestQueue(data, create(details.build()));
    }

    /** Creates a queue, waits for it, and returns its OCID. */
    public String create(CreateQueueDetails details) {
        CreateQueueRequest request =
                CreateQueueRequest.builder().createQueueDetails(details).build();
        return done(admin.createQueue(request).getOpcWorkRequestId());
    }

    public Queue describe(TestQueue queue) {
        return admin.getQueue(GetQueueRequest.builder().queueId(queue.id()).build())
                .getQueue();
    }

    public void update(TestQueue queue, Consumer<UpdateQueueDetails.Builder> changes) {
        UpdateQueueDetails.Builder details = UpdateQueueDetails.builder();
        changes.accept(details);
        UpdateQueueRequest request = UpdateQueueRequest.builder()
                .queueId(queue.id())
                .updateQueueDetails(details.build())
                .build();
        done(admin.updateQueue(request).getOpcWorkRequestId());
    }

    public void remove(TestQueue queue) {
        DeleteQueueRequest request =
                DeleteQueueRequest.builder().queueId(queue.id()).build();
        done(admin.deleteQueue(request).getOpcWorkRequestId());
    }

    /** Waits until a work request has succeeded, and returns the OCID of its resource. */
    public String done(String workRequestId) {
        WorkRequest ended = ended(workRequestId);
        assertThat(ended.getStatus()).isEqualTo(OperationStatus.Succeeded);
        return ended.getResources().get(0).getIdentifier();
    }

    /** Waits until a work request has ended, with the SDK's own waiter. */
    public WorkRequest ended(String workRequestId) {
        GetWorkRequestRequest request =
                GetWorkRequestRequest.builder().workRequestId(workRequestId).build();
        try {
            return admin.getWaiters()
                    .forWorkRequest(
                            request, new MaxTimeTerminationStrategy(Patience.MILLIS), new FixedTimeDelayStrategy(20))
                    .execute()
                    .getWorkRequest();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** Lets time pass on the server. */
    public void pass(Duration time) {
        server.bean(ClockRegistry.class).advance(account, time);
    }

    /** The server's time in milliseconds. */
    public long now() {
        return server.bean(ClockRegistry.class).now(account);
    }

    /** Expects an error as the SDK shows it. */
    public static BmcException assertError(int status, String code, ThrowingCallable call) {
        BmcException error = assertError(status, call);
        assertThat(error.getServiceCode()).isEqualTo(code);
        return error;
    }

    /** Expects an error whose code is not known for certain. */
    public static BmcException assertError(int status, ThrowingCallable call) {
        BmcException error = catchThrowableOfType(BmcException.class, call);
        assertThat(error).as("an error").isNotNull();
        assertThat(error.getStatusCode()).as(error.getMessage()).isEqualTo(status);
        return error;
    }

    private static final class Shared {
        static final Oci OCI = new Oci(TestServer.shared());
    }

    private static final class WithClock {
        static final String ACCOUNT = "490000000001";
        static final SimpleAuthenticationDetailsProvider CALLER = Clients.caller(Tenancies.named(ACCOUNT));
        static final Oci OCI = new Oci(
                TestServer.shared(),
                CALLER,
                ACCOUNT,
                new RawOci(TestServer.shared().url(), CALLER.getKeyId()));

        static {
            OCI.server.bean(ClockRegistry.class).freeze(ACCOUNT);
        }
    }
}
