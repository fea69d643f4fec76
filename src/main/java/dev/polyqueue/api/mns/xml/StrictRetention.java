package dev.polyqueue.api.mns.xml;

/** The validation group of the constraints that apply only if {@code polyqueue.mns.strict-retention} is set. */
public interface StrictRetention {}
