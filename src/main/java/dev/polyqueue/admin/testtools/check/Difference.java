package dev.polyqueue.admin.testtools.check;

/**
 * How a message fails one criterion of a check.
 *
 * @param text continues "The message has", as in "body.id=41" or "no attribute.color"
 */
record Difference(String text, Kind kind) {

    enum Kind {
        /** The message has the expected value, but with another type or in another wrapper. */
        FORM,
        /** A name or a value is spelled almost as expected, or a value has another type. That suggests a mistake. */
        NEAR_MISS,
        OTHER
    }

    Difference(String text) {
        this(text, Kind.OTHER);
    }

    static Difference of(String text, boolean isOnlyInForm, boolean isNearMiss) {
        return new Difference(text, isOnlyInForm ? Kind.FORM : isNearMiss ? Kind.NEAR_MISS : Kind.OTHER);
    }

    boolean isOnlyInForm() {
        return kind == Kind.FORM;
    }

    boolean isNearMiss() {
        return kind != Kind.OTHER;
    }
}
