package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.launcher.ControlServer;
import dev.polyqueue.launcher.InvalidLeaseException;
import dev.polyqueue.platform.push.PushClient;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.provisioning.DeclaredQueues;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.AbstractProtocol;
import org.apache.coyote.RequestGroupInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.stereotype.Component;

/**
 * Lets the launcher keep this server running between test runs, each of which leases it. The server is cleaned when a
 * lease begins rather than when it ends, so that the console links in a run's failure messages still work afterwards.
 */
@Component
@ConditionalOnProperty(ControlServer.SOCKET_PROPERTY)
final class KeptServer implements ControlServer.LeaseHandler {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");

    /** Between leases, scheduled jobs keep running for this long after a request, because the console needs them. */
    private static final Duration JOBS_AFTER_REQUEST = Duration.ofSeconds(10);

    private final WebServerApplicationContext context;
    private final ServerCleaner cleaner;
    private final DeclaredQueues queues;
    private final PushClient pushes;
    private final ThreadPoolTaskScheduler jobs;
    private final ControlServer control = new ControlServer(this);
    private final Set<Integer> usedPorts = new HashSet<>();
    private long requests;
    private long lastUse = System.nanoTime();

    KeptServer(
            WebServerApplicationContext context,
            ServerCleaner cleaner,
            DeclaredQueues queues,
            PushClient pushes,
            ThreadPoolTaskScheduler jobs) {
        this.context = context;
        this.cleaner = cleaner;
        this.queues = queues;
        this.pushes = pushes;
        this.jobs = jobs;
    }

    @EventListener(ApplicationReadyEvent.class)
    void acceptLeases() throws IOException {
        pushes.suspend();
        control.listen(Path.of(System.getProperty(ControlServer.SOCKET_PROPERTY)));
        // Not a scheduled job, because it pauses those
        Thread.ofPlatform().name("idle-time").daemon().start(this::watchIdleTime);
    }

    @Override
    public String beginLease(Path directory, String queueFiles) {
        resumeJobs();
        Connector connector = connector();
        queues.forgetLeaseFiles();
        try {
            connector.pause();
            cleaner.clean(); // ends long polls and delayed requests while Tomcat can still finish them
            connector.stop();
            cleaner.clean(); // removes whatever the last requests left behind
            queues.applyLeaseFiles(directory, queueFiles);
            pushes.resume();
            listenOnNewPort(connector);
        } catch (InvalidSettingException e) {
            throw new InvalidLeaseException(String.valueOf(e.getMessage()));
        } catch (LifecycleException e) {
            throw new IllegalStateException("Cannot change the port", e);
        }
        String url = "http://127.0.0.1:" + connector.getLocalPort();
        log.info("Leased to a test run in {}, at {}", directory, url);
        return url;
    }

    /**
     * Switches to a port that no earlier lease used, so that workers left over from an earlier run cannot reach the
     * server.
     */
    private void listenOnNewPort(Connector connector) throws LifecycleException {
        connector.start();
        while (!usedPorts.add(connector.getLocalPort())) {
            connector.stop();
            connector.start();
        }
    }

    @Override
    public void endLease() {
        pushes.suspend();
        resumeJobs();
        log.info("The lease has ended");
    }

    private void watchIdleTime() {
        while (!control.expire()) {
            pauseJobsIfUnused();
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
        log.info("Stopping because no test run has leased this server for a while");
        System.exit(0);
    }

    private synchronized void pauseJobsIfUnused() {
        long before = requests;
        requests = control.isLeased() ? -1 : requestCount();
        if (requests < 0 || requests != before) {
            resumeJobs();
        } else if (System.nanoTime() - lastUse > JOBS_AFTER_REQUEST.toNanos() && jobs.isRunning()) {
            jobs.stop();
            log.info("Pausing until the next request or lease");
        }
    }

    private synchronized void resumeJobs() {
        lastUse = System.nanoTime();
        jobs.start();
    }

    private long requestCount() {
        AbstractProtocol<?> protocol = (AbstractProtocol<?>) connector().getProtocolHandler();
        return ((RequestGroupInfo) protocol.getHandler().getGlobal()).getRequestCount();
    }

    private Connector connector() {
        return ((TomcatWebServer) Objects.requireNonNull(context.getWebServer()))
                .getTomcat()
                .getConnector();
    }
}
