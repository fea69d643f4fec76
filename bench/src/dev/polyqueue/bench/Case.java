package dev.polyqueue.bench;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What is measured. To add a case, add it to {@link #DEFAULT}, with an {@link Api} or a {@link Workload} of its own if
 * need be.
 *
 * @param name on the command line and in the raw results
 */
record Case(String name, String title, Unit unit, Kind kind, Setup setup) {

    enum Kind {
        /** Needs nothing but SQS. */
        SQS,
        /** Needs SNS and SQS, or is there to be compared with such a case. */
        SNS,
        /** Needs an API that only Polyqueue has. */
        POLYQUEUE,
        /** Needs only SQS, but writes so much that it runs alone, without a warm-up of its own. */
        LARGE,
        /** Changes Polyqueue's database in a way that other cases would notice, so it runs after them, alone. */
        BACKLOG
    }

    interface Setup {
        Workload on(Deployment deployment) throws Exception;
    }

    private static final Api SQS = new SqsApi(false);
    private static final Api OCI = new OciApi(1);
    private static final int MILLION = 1_000_000;

    static final List<Case> DEFAULT = List.of(
            rate("send", "Send", Kind.SQS, on -> new Send(on, SQS)),
            rate("cycle", "Send, receive, delete", Kind.SQS, cycle(SQS, 1, 1)),
            rate("tens", "Send, receive, delete in batches of 10", Kind.SQS, cycle(SQS, 1, 10)),
            rate(
                    "fifo",
                    "FIFO: send, receive, delete",
                    Kind.SQS,
                    on -> new Cycle(Queues.create(on, new SqsApi(true), 1), 1, 100, Backlog.none())),
            new Case(
                    "wake",
                    "Long poll latency",
                    Unit.MILLISECONDS,
                    Kind.SQS,
                    on -> new WakeUp(Queues.create(on, SQS, 1))),
            rate("queues", "1,000 queues", Kind.SQS, cycle(SQS, 1000, 1)),
            rate("send-tens", "Send in batches of 10", Kind.SNS, Case::sendInTens),
            rate("sns-raw", "SNS, raw deliveries to 10 queues", Kind.SNS, on -> SnsTopic.fanOut(on, 10, true)),
            rate("sns-envelope", "SNS, envelopes to 10 queues", Kind.SNS, on -> SnsTopic.fanOut(on, 10, false)),
            rate("sns-filters", "SNS, to one of 1,000 by filter policies", Kind.SNS, on -> SnsTopic.filtered(on, 1000)),
            rate("oci", "OCI Queue", Kind.POLYQUEUE, cycle(OCI, 1, 1)),
            rate(
                    "oci-fifo",
                    "OCI Queue, FIFO",
                    Kind.POLYQUEUE,
                    on -> new Cycle(Queues.create(on, OciApi.FIFO, 1), 1, 100, Backlog.none())),
            rate(
                    "oci-groups",
                    "OCI Queue, deliveries to 10 consumer groups",
                    Kind.POLYQUEUE,
                    cycle(new OciApi(10), 1, 1)),
            rate("mns", "MNS", Kind.POLYQUEUE, cycle(new MnsApi(), 1, 1)),
            rate("large", "Send, receive, delete messages of 200 kB", Kind.LARGE, cycle(SqsApi.sized(200_000), 1, 1)),
            backlog(
                    "snapshot",
                    "A million deleted under an old snapshot",
                    SQS,
                    () -> Backlog.deletedUnderSnapshot(MILLION)),
            backlog(
                    "oci-snapshot",
                    "OCI Queue, a million deleted under an old snapshot",
                    OCI,
                    () -> Backlog.deletedUnderSnapshot(MILLION)),
            backlog("waiting", "Backlog of ten million", SQS, () -> Backlog.waiting(10 * MILLION)));

    private static final List<Case> ON_REQUEST = List.of(
            rate(
                    "fifo-queues",
                    "1,000 FIFO queues",
                    Kind.SQS,
                    on -> new Cycle(Queues.create(on, new SqsApi(true), 1000), 1, 100, Backlog.none())),
            channelGet("oci-get", "a get", false, 0),
            channelGet("oci-get-busy", "a get beside 2,000 busy channels", false, 2000),
            channelGet("oci-filter", "a filtered get", true, 0),
            channelGet("oci-filter-busy", "a filtered get beside 2,000 busy channels", true, 2000),
            busyQueues(8, 128),
            busyQueues(8, 512),
            busyQueues(28, 512),
            rate("lambda", "Lambda: a trigger", Kind.POLYQUEUE, on -> Invocations.rate(on, TriggerPoller::new)),
            rate("lambda-loop", "Lambda: a client's loop", Kind.POLYQUEUE, on -> Invocations.rate(on, LoopPoller::new)),
            new Case(
                    "lambda-wake",
                    "Lambda: from a send to its invocation by a trigger",
                    Unit.MILLISECONDS,
                    Kind.POLYQUEUE,
                    on -> Invocations.latency(on, TriggerPoller::new)),
            new Case(
                    "lambda-loop-wake",
                    "Lambda: from a send to its invocation by a client's loop",
                    Unit.MILLISECONDS,
                    Kind.POLYQUEUE,
                    on -> Invocations.latency(on, LoopPoller::new)),
            archiving("cycle", SQS, 1, 0),
            archiving("tens", SQS, 10, 0),
            archiving("fifo", new SqsApi(true), 1, 100),
            archived("archived", "Ten million archived", false),
            archived("archived-expiring", "Ten million archived, and expiring", true),
            backlog("delayed", "A million delayed", SQS, () -> Backlog.delayed(MILLION)),
            backlog("in-flight", "100,000 in flight", SQS, () -> Backlog.inFlight(100_000)));

    static final List<Case> ALL =
            Stream.concat(DEFAULT.stream(), ON_REQUEST.stream()).toList();

    private static Case rate(String name, String title, Kind kind, Setup setup) {
        return new Case(name, title, Unit.MESSAGES_PER_SECOND, kind, setup);
    }

    private static Case backlog(String name, String title, Api api, Supplier<Backlog> backlog) {
        return rate(name, title, Kind.BACKLOG, on -> new Cycle(Queues.create(on, api, 1), 1, 0, backlog.get()));
    }

    private static Case archiving(String name, Api api, int batch, int messageGroups) {
        return rate(
                name + "-archive",
                "With an archive: " + name,
                Kind.POLYQUEUE,
                on -> new Cycle(Archives.empty(on, api), batch, messageGroups, Backlog.none()));
    }

    private static Case archived(String name, String title, boolean expiring) {
        return rate(
                name,
                title,
                Kind.BACKLOG,
                on -> new Cycle(Archives.filled(on, SQS, 10 * MILLION, expiring), 1, 0, Backlog.none()));
    }

    private static Case channelGet(String name, String title, boolean filtered, int busyChannels) {
        return new Case(
                name,
                "OCI Queue, FIFO: " + title,
                Unit.MILLISECONDS,
                Kind.POLYQUEUE,
                on -> new ChannelGet(on, filtered, busyChannels));
    }

    private static Case busyQueues(int queues, int clients) {
        return rate(
                "tens-%d-%d".formatted(queues, clients),
                "Batches of 10: %d queues, %d clients".formatted(queues, clients),
                Kind.SQS,
                on -> new Cycle(Queues.createBalanced(on, SQS, queues), clients, 10, 0, Backlog.none()));
    }

    private static Workload sendInTens(Deployment deployment) throws IOException {
        Queues queues = Queues.create(deployment, SQS, 1);
        return new Fill(
                queues, 10, number -> SQS.send(queues.first(), Collections.nCopies(10, new Message(number, 0))));
    }

    private static Setup cycle(Api api, int queues, int batch) {
        return on -> new Cycle(Queues.create(on, api, queues), batch, 0, Backlog.none());
    }
}
