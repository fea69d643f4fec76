package dev.polyqueue.platform.yaml;

/** Something that a file declares. */
public interface Located {

    /** Where its declaration begins. */
    Location location();
}
