package dev.polyqueue.engine.function;

import jakarta.persistence.Embeddable;

/** The full name of a function, without a version or alias. */
@Embeddable
public record FunctionKey(String account, String region, String name) {}
