package dev.polyqueue.platform;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption.Origin;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Makes the JVM return unused memory to the operating system when the server is idle; by default it keeps most of it.
 * The options for this are set only for a while, because under load G1 would mark a heap that small without a pause.
 * Values given on the command line take precedence.
 */
@Component
final class IdleHeap {

    private static final Logger log = LoggerFactory.getLogger(IdleHeap.class);

    private static final int CHECK_SECONDS = 5;

    /** A fifth of a processor. */
    private static final long MAX_IDLE_CPU_NANOS = TimeUnit.SECONDS.toNanos(CHECK_SECONDS) / 5;

    /** Enough for two cycles of G1: the second returns what the first has found to be garbage. */
    static final int SHRINKING_CHECKS = 4;

    /** A light load can grow the heap too, so it is shrunk again every five minutes. */
    static final int CHECKS_PER_ROUND = 60;

    private final HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);

    private long lastCpuNanos;
    private int idleChecks;
    private boolean shrinking;

    @Scheduled(fixedDelay = CHECK_SECONDS, timeUnit = TimeUnit.SECONDS)
    void check() {
        long cpuNanos =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
        adapt(cpuNanos - lastCpuNanos <= MAX_IDLE_CPU_NANOS);
        lastCpuNanos = cpuNanos;
    }

    /** @param idle whether the server has been so since the last check */
    void adapt(boolean idle) {
        idleChecks = idle ? idleChecks % CHECKS_PER_ROUND + 1 : 0;
        boolean shrink = idle && idleChecks <= SHRINKING_CHECKS;
        if (shrink && !shrinking) {
            setOption("MinHeapFreeRatio", "10"); // the minimum must never exceed the maximum
            setOption("MaxHeapFreeRatio", "30");
            setOption("G1PeriodicGCInterval", "3000");
        } else if (shrinking && !shrink) {
            setOption("G1PeriodicGCInterval", "0");
            setOption("MaxHeapFreeRatio", "70");
            setOption("MinHeapFreeRatio", "40");
        }
        if (idleChecks == SHRINKING_CHECKS) {
            trimNativeHeap();
        }
        shrinking = shrink;
    }

    private void setOption(String name, String value) {
        try {
            Origin origin = jvm.getVMOption(name).getOrigin();
            if (origin == Origin.DEFAULT || origin == Origin.MANAGEMENT) {
                jvm.setVMOption(name, value);
            }
        } catch (IllegalArgumentException e) {
            log.debug("This JVM does not support the option {}: {}", name, e.getMessage());
        }
    }

    /** As {@code jcmd System.trim_native_heap}: the C library keeps what the JIT compiler has freed. */
    private static void trimNativeHeap() {
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "systemTrimNativeHeap",
                            new Object[0],
                            new String[0]);
        } catch (JMException e) {
            log.debug("This JVM cannot trim its native heap: {}", e.getMessage());
        }
    }
}
