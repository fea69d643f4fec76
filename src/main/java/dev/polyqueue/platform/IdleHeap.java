package dev.polyqueue.platform;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption.Origin;
import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Makes the JVM return unused heap to the operating system after a load peak; by default it keeps most of it. Sets all
 * JVM options for this that can be changed at run time. Values given on the command line take precedence.
 */
@Component
final class IdleHeap implements ApplicationListener<ApplicationReadyEvent> {

    private static final Logger log = LoggerFactory.getLogger(IdleHeap.class);

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        setOption("MinHeapFreeRatio", "10"); // first, because the minimum must never exceed the maximum
        setOption("MaxHeapFreeRatio", "30");
        setOption("G1PeriodicGCInterval", "15000");
    }

    /**
     * Runs {@code jcmd System.trim_native_heap}, because the C library keeps memory that the JIT compiler has freed.
     *
     * @return whether this JVM supports the command
     */
    @Scheduled(fixedDelay = 15_000, initialDelay = 15_000)
    boolean trimNativeHeap() {
        try {
            ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(commands, "systemTrimNativeHeap", new Object[0], new String[0]);
            return true;
        } catch (JMException e) {
            log.debug("This JVM cannot trim its native heap: {}", e.getMessage());
            return false;
        }
    }

    private static void setOption(String name, String value) {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        try {
            if (jvm.getVMOption(name).getOrigin() == Origin.DEFAULT) {
                jvm.setVMOption(name, value);
            }
        } catch (IllegalArgumentException e) {
            log.debug("This JVM does not support the option {}: {}", name, e.getMessage());
        }
    }
}
