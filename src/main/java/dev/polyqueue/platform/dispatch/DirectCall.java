package dev.polyqueue.platform.dispatch;

import java.util.concurrent.Callable;

/** A controller's {@link Callable} that runs on Tomcat's thread, so that it does not wait for the read pool. */
public final class DirectCall<T> implements Callable<T> {

    private final Callable<T> call;

    private DirectCall(Callable<T> call) {
        this.call = call;
    }

    /** For an action that counts messages only if the request asks for it. */
    public static <T> Callable<T> unless(boolean countsMessages, Callable<T> call) {
        return countsMessages ? call : new DirectCall<>(call);
    }

    @Override
    public T call() throws Exception {
        return call.call();
    }
}
