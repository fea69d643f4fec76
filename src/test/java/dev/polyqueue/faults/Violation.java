package dev.polyqueue.faults;

/** A part of a history that no choice of instants explains. */
record Violation(Rule rule, String evidence) {

    @Override
    public String toString() {
        return rule + ": " + evidence;
    }
}
