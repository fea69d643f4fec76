package dev.polyqueue.faults;

import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TcpProxy;

/**
 * A server, and its network to the database.
 *
 * @param number from 1, in the order of starting
 */
record Node(int number, ServerProcess process, TcpProxy network) {}
