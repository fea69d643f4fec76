/**
 * The metrics for Prometheus; {@code docs/operations/metrics.md} describes each of them.
 *
 * <p>Events are counted in memory as they happen, by {@link dev.polyqueue.platform.metrics.MessageEventCounter}.
 * Messages in queues are counted in the database on demand, at most every few seconds, by
 * {@link dev.polyqueue.platform.metrics.DepthCache}. {@link dev.polyqueue.platform.metrics.ReportedQueues} limits how
 * many queues have their own series and sums the rest; {@link dev.polyqueue.platform.metrics.PushMetrics} counts pushes
 * and does the same for topics, and {@link dev.polyqueue.platform.metrics.SeriesLimit} for the APIs' own meters.
 */
@NullMarked
package dev.polyqueue.platform.metrics;

import org.jspecify.annotations.NullMarked;
