package dev.polyqueue.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The triggers of an account, and how long each lasts. */
final class Triggers {

    private final TestTools tools;
    private final List<Trigger> ofTest = new ArrayList<>();
    private final List<Trigger> ofClasses = new ArrayList<>();

    /** Replaced when a test ends, so that a handler that is still running cannot add to the next test's. */
    private volatile Set<String> warnings = new CopyOnWriteArraySet<>();

    /** Null while triggers belong to a test. */
    private @Nullable Consumer<Trigger> closeWithClass;

    Triggers(TestTools tools) {
        this.tools = tools;
    }

    /**
     * Lets the triggers that are attached from now on outlast resets, and hands each to the class that will close it.
     */
    synchronized void enterClass(Consumer<Trigger> closeWithClass) {
        this.closeWithClass = closeWithClass;
    }

    synchronized void enterTest() {
        closeWithClass = null;
    }

    synchronized Trigger attach(String queue, TriggerSpec spec) {
        Trigger trigger = new Trigger(tools, queue, spec, this::warningSink);
        trigger.attach();
        if (closeWithClass == null) {
            ofTest.add(trigger);
        } else {
            ofClasses.add(trigger);
            closeWithClass.accept(trigger);
        }
        return trigger;
    }

    /** Takes the warnings about an invocation that starts now, and prints those that come too late for its test. */
    @SuppressWarnings("ReferenceEquality") // two tests' warnings may be equal
    private Consumer<String> warningSink() {
        Set<String> ofThisTest = warnings;
        return warning -> {
            if (ofThisTest.add(warning) && ofThisTest != warnings) {
                System.err.println("Polyqueue warning from an earlier test: " + warning);
            }
        };
    }

    /** What the handlers have done since the last reset that would fail on AWS. */
    Stream<String> warnings() {
        return warnings.stream();
    }

    synchronized void beforeReset() {
        warnings = new CopyOnWriteArraySet<>();
        close(ofTest);
    }

    /** Ends the test's triggers after the server has removed them. */
    synchronized void forgetThoseOfTest() {
        ofTest.forEach(Trigger::forget);
        ofTest.clear();
    }

    synchronized void afterReset() {
        warnings = new CopyOnWriteArraySet<>(); // a class's handler may have started during the reset
        ofClasses.forEach(Trigger::attach);
    }

    synchronized void closeAll() {
        beforeReset();
        close(ofClasses);
    }

    private static void close(List<Trigger> triggers) {
        triggers.forEach(Trigger::close);
        triggers.clear();
    }
}
