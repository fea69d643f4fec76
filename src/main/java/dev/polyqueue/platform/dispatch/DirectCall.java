package dev.polyqueue.platform.dispatch;

import java.util.concurrent.Callable;

/** A controller's {@link Callable} that runs on Tomcat's thread, so that it does not wait for a pool. */
public final class DirectCall<T> implements Callable<T> {

    private final Callable<T> call;

    private DirectCall(Callable<T> call) {
        this.call = call;
    }

    /**
     * For an action whose cost depends on the request.
     *
     * @param expensive whether this request counts messages or loads many resources, and so needs its method's pool
     */
    public static <T> Callable<T> unless(boolean expensive, Callable<T> call) {
        return expensive ? call : new DirectCall<>(call);
    }

    @Override
    public T call() throws Exception {
        return call.call();
    }
}
