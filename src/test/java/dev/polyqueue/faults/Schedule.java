package dev.polyqueue.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Every kind of fault once, in an order and with details that the seed determines. It begins with one server. */
record Schedule(long seed, List<Step> steps) {

    /**
     * @param server index of the victim among the running servers, oldest first
     * @param duration of a pause or a silence
     * @param meanwhile a fault of the database that strikes before this one has healed
     * @param dropsData whether a silence ends with closed connections, and not with the late arrival of their data
     */
    record Step(
            Fault fault,
            int server,
            Duration duration,
            @Nullable Fault meanwhile,
            boolean dropsData) {}

    private static final int MAX_STEPS_ALONE = 3;

    /** Some outlast the timeouts of clients, servers and the database, and some do not. */
    private static final int MIN_MILLIS = 1_000;

    private static final int MAX_MILLIS = 6_000;
    private static final Set<Fault> OVERLAPPED =
            EnumSet.of(Fault.KILL, Fault.PAUSE, Fault.SILENT_CONNECTIONS, Fault.PARTITION);
    private static final List<Fault> OVERLAPPING = List.of(Fault.TERMINATED_CONNECTIONS, Fault.DATABASE_CRASH);

    static Schedule of(long seed, List<Fault> kinds) {
        Random random = new Random(seed);
        List<Fault> faults = new ArrayList<>(kinds);
        do {
            Collections.shuffle(faults, random);
            if (faults.remove(Fault.WORKER_JOIN)) { // the other faults need all workers
                faults.add(0, Fault.WORKER_JOIN);
            }
        } while (!isPossible(faults));
        List<Step> steps = new ArrayList<>();
        int servers = 1;
        for (Fault fault : faults) {
            Fault meanwhile = OVERLAPPED.contains(fault) && random.nextInt(4) == 0
                    ? OVERLAPPING.get(random.nextInt(OVERLAPPING.size()))
                    : null;
            Duration duration = Duration.ofMillis(random.nextInt(MIN_MILLIS, MAX_MILLIS));
            steps.add(new Step(fault, random.nextInt(servers), duration, meanwhile, random.nextBoolean()));
            servers += fault.addedServers();
        }
        return new Schedule(seed, List.copyOf(steps));
    }

    /** Whether a server always remains, and most faults meet several. */
    private static boolean isPossible(List<Fault> faults) {
        int servers = 1;
        int stepsAlone = 0;
        for (Fault fault : faults) {
            if (servers == 1) {
                stepsAlone++;
            } else if (fault == Fault.PAUSE_DURING_JOIN) {
                return false;
            }
            servers += fault.addedServers();
            if (servers == 0) {
                return false;
            }
        }
        return stepsAlone <= MAX_STEPS_ALONE;
    }
}
