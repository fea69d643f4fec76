package dev.polyqueue.faults;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** All that the clients did and saw, and the faults. A request is added when it has ended. Thread-safe. */
final class History {

    private final long origin = System.nanoTime();
    private final long originMillis = System.currentTimeMillis();
    private final AtomicLong requestIds = new AtomicLong();
    private final List<Request> requests = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final List<Injection> injections = new ArrayList<>();

    /** Nanoseconds since the history began, by the one monotonic clock of all clients. */
    long now() {
        return System.nanoTime() - origin;
    }

    /** How far the system clock, which servers follow, was set or has drifted since the history began. */
    Duration clockDrift() {
        return Duration.ofMillis(System.currentTimeMillis() - originMillis)
                .minusNanos(now())
                .abs();
    }

    long nextRequestId() {
        return requestIds.incrementAndGet();
    }

    synchronized void add(Request request, List<? extends Operation> itsOperations) {
        requests.add(request);
        operations.addAll(itsOperations);
    }

    synchronized void add(Injection injection) {
        injections.add(injection);
    }

    synchronized List<Request> requests() {
        return List.copyOf(requests);
    }

    synchronized List<Operation> operations() {
        return List.copyOf(operations);
    }

    synchronized List<Injection> injections() {
        return List.copyOf(injections);
    }

    /** A line for each operation, each request without one and each fault, in the order in which they began. */
    List<String> lines() {
        record Line(long start, String text) {}
        return Stream.of(
                        Stream.of(new Line(0, "Times are seconds since " + Instant.ofEpochMilli(originMillis))),
                        operations().stream().map(operation -> new Line(operation.start(), operation.toString())),
                        requests().stream()
                                .filter(request -> request.messages() == 0)
                                .map(request -> new Line(request.start(), request + " nothing")),
                        injections().stream().map(injection -> new Line(injection.start(), "FAULT " + injection)))
                .flatMap(lines -> lines)
                .sorted(Comparator.comparingLong(Line::start))
                .map(Line::text)
                .toList();
    }

    /** Formats a time as seconds. */
    static String format(long time) {
        return String.format(Locale.ROOT, "%.4f", (double) time / TimeUnit.SECONDS.toNanos(1));
    }
}
