package dev.polyqueue.engine.task;

/** A task's ID and its {@link Task#changedMessages}, which can be read without locking the task. */
public record TaskProgress(String id, long changedMessages) {}
