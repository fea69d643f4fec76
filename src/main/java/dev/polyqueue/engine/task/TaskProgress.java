package dev.polyqueue.engine.task;

/** A task's ID and its {@link Task#doneMessages}, which can be read without locking the task. */
public record TaskProgress(String id, long doneMessages) {}
