package dev.polyqueue.engine.function;

import java.util.UUID;

/** A queue and a function have a mapping already. */
public final class MappingExistsException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final UUID id;
    private final String functionName;

    MappingExistsException(EventSourceMapping existing) {
        super(null, null, false, false);
        this.id = existing.id();
        this.functionName = existing.definition().functionName();
    }

    /** The ID of the existing mapping. */
    public UUID id() {
        return id;
    }

    public String functionName() {
        return functionName;
    }
}
