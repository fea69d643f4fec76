package dev.polyqueue.engine.message.store;

import java.util.List;
import java.util.Map;

/**
 * The result of one step of a channel's purge.
 *
 * @param ids of the deleted deliveries, by consumer group ID
 * @param last whether no delivery is left
 */
public record PurgeStep(Map<Integer, List<Long>> ids, boolean last) {}
