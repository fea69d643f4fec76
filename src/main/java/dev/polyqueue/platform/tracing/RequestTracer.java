package dev.polyqueue.platform.tracing;

/** Records a span for each request to a cloud API. The bean exists only if tracing is enabled. */
public interface RequestTracer {

    /** Records a request whose response is ready. Must not block. */
    void trace(ObservedRequest request);
}
