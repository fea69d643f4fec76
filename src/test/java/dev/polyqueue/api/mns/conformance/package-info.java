/**
 * Tests what the MNS contract says, with Alibaba's SDK for Java or, where that hides something, with plain HTTP. Tests
 * that move the clock hold the lock {@link dev.polyqueue.api.mns.conformance.Mns#CLOCK}.
 */
@org.jspecify.annotations.NullMarked
package dev.polyqueue.api.mns.conformance;
