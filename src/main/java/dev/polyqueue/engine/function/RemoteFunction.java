package dev.polyqueue.engine.function;

/**
 * A function that a queue file has declared, or a test has attached.
 *
 * @param attached whether it is a test's handler. A reset removes it, and snapshots leave it out
 */
public record RemoteFunction(FunctionKey key, FunctionDefinition definition, boolean attached) {}
