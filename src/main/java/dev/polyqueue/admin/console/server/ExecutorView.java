package dev.polyqueue.admin.console.server;

/**
 * A thread that runs requests in batches, which share statements and a commit. All numbers but {@code waiting} are
 * totals since the server started.
 *
 * @param seconds how long the batches took
 * @param refused how many requests were refused because too many waited
 */
record ExecutorView(
        String name, long waiting, long requests, long batches, double seconds, long failed, long refused) {}
