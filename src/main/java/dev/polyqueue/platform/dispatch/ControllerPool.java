package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.concurrent.WorkerPool;

/**
 * Names the pool that runs the {@link java.util.concurrent.Callable}s returned by the controllers in a package and
 * below it. Other controllers use the read pool.
 */
public record ControllerPool(String packageName, WorkerPool pool) {

    boolean serves(Class<?> controller) {
        return controller.getName().startsWith(packageName + ".");
    }
}
