package dev.polyqueue.engine;

/** A receive has named a FIFO channel that has a message in flight. Nothing was delivered. */
public final class ChannelBusyException extends EngineException {
    public ChannelBusyException() {
        super("the channel has a message in flight", null);
    }
}
