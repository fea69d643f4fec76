package dev.polyqueue.faults;

import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TcpProxy;
import java.util.List;

/**
 * A server, and its network to the database.
 *
 * @param number from 1, in the order of starting
 */
record Node(int number, ServerProcess process, List<TcpProxy> network) {}
