package dev.polyqueue.platform.http;

import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;

/** Runs a task just before the server opens its port, so that the first client already finds its result. */
public final class BeforeWebServer implements SmartLifecycle {

    private final Runnable task;
    private volatile boolean running;

    public BeforeWebServer(Runnable task) {
        this.task = task;
    }

    @Override
    public void start() {
        task.run();
        running = true;
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return WebServerApplicationContext.START_STOP_LIFECYCLE_PHASE - 1;
    }
}
