package dev.polyqueue.platform.yaml;

/** An object that is declared in a file. */
public interface Located {

    /** The start of the declaration. */
    Location location();
}
