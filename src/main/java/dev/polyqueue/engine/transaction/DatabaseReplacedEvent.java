package dev.polyqueue.engine.transaction;

/**
 * Published when PostgreSQL has restarted, a standby has taken over, or a backup has been restored. The database may
 * have gone back in time, so everything that this server remembers about it must be forgotten or read again.
 *
 * <p>Listeners may use the database on the calling thread. All other transactions fail until every listener has
 * returned. If one throws, the event is published again.
 */
public record DatabaseReplacedEvent() {}
