package dev.polyqueue.admin.testtools.check;

/**
 * How a message fails one criterion of a check.
 *
 * @param text continues "The message has", as in "body.id=41" or "no attribute.color"
 * @param isOnlyInForm whether the message has the expected value, but with another type or in another wrapper
 */
record Difference(String text, boolean isOnlyInForm) {

    Difference(String text) {
        this(text, false);
    }
}
