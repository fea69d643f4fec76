package dev.polyqueue.platform.dispatch;

/** Makes a receive's messages visible again, because the client did not get the whole response. Must not block. */
@FunctionalInterface
public interface MessageRelease {

    /**
     * @param unsent true only if the client left before the response was rendered, and no fault was injected into its
     *     request. Otherwise the receive must count, or a message that crashes its reader would never be dead-lettered
     */
    void run(boolean unsent);
}
