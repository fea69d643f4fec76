package dev.polyqueue.command;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;

/** Tells whether standard error is a terminal. {@link System#console} answers only for input and output together. */
final class StandardError {

    private static final int DESCRIPTOR = 2;

    private StandardError() {}

    @SuppressWarnings("restricted")
    static boolean isTerminal() {
        if (!StandardError.class.getModule().isNativeAccessEnabled()) {
            return System.console() != null; // outside the jar, where Java would print a warning
        }
        try {
            Linker linker = Linker.nativeLinker();
            FunctionDescriptor signature = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
            return (int) linker.downcallHandle(linker.defaultLookup().findOrThrow("isatty"), signature)
                            .invokeExact(DESCRIPTOR)
                    == 1;
        } catch (Throwable _) { // as on Windows
            return System.console() != null;
        }
    }
}
