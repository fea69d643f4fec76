package dev.polyqueue.api.aws.filter;

import static dev.polyqueue.api.NearMiss.quote;

import dev.polyqueue.api.NearMiss;
import dev.polyqueue.api.aws.filter.Clause.Key;
import dev.polyqueue.platform.spelling.Spelling;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;

/** Explains why a document fails one key. It keeps only as much of the document as the explanation can quote. */
final class Mismatch {

    /** More values or names than fit into a quote. */
    private static final int MAX_QUOTED = 50;

    private static final int MAX_COMPARED_VALUES = 10;

    private final Conditions conditions;
    private final List<String> steps;
    private final SequencedSet<String> values = new LinkedHashSet<>();
    private final Set<String> similarNames = new LinkedHashSet<>();
    private boolean accepted;
    private boolean onlyStrings = true;
    private boolean onlyNumbers = true;
    private String hint = "";

    private Mismatch(Key key) {
        this.conditions = key.conditions();
        this.steps = key.path().steps();
    }

    /** Empty if the key matches, in whichever item of an array. */
    static Optional<String> explain(Key key, Element document, boolean isBody, FilterDeadline deadline) {
        Mismatch mismatch = new Mismatch(key);
        document.showTo(mismatch.new Step(0), deadline);
        return mismatch.explain(document, isBody);
    }

    private Optional<String> explain(Element document, boolean isBody) {
        if (values.isEmpty() ? conditions.acceptsAbsence() : accepted) {
            return Optional.empty();
        }
        String path = String.join(".", steps);
        String found;
        String nearMiss;
        if (values.isEmpty()) {
            found = "missing";
            nearMiss = isBody
                    ? NearMiss.ofName(steps.getLast(), similarNames)
                    : NearMiss.ofAttribute(path, document.names());
        } else {
            found = quote(values.size() == 1 ? values.getFirst() : values);
            nearMiss = nearMissOfValues();
        }
        return Optional.of("the %s %s is %s, but must match %s%s"
                .formatted(isBody ? "property" : "attribute", quote(path), found, quote(conditions), nearMiss));
    }

    /** Points out a wrong type, which only the quotes around the value would show, or a value in another case. */
    private String nearMissOfValues() {
        if (conditions.needsNumber() && onlyStrings) {
            return NearMiss.hint("it was sent as a String, and only a Number can match");
        }
        return conditions.needsString() && onlyNumbers
                ? NearMiss.hint("it was sent as a Number, and only a String can match")
                : hint;
    }

    private void add(JsonScalar value) {
        accepted = accepted || conditions.accepts(value);
        onlyStrings &= value.isString();
        onlyNumbers &= !value.isString() && NumberUtils.isParsable(value.text());
        boolean isNew = values.size() < MAX_QUOTED && values.add(quote(value));
        if (isNew && value.isString() && hint.isEmpty() && values.size() <= MAX_COMPARED_VALUES) {
            hint = conditions.nearMiss(value.text());
        }
    }

    /** Visits the place that the first steps of the key's path lead to. */
    private final class Step implements Visitor {

        private final int taken;

        Step(int taken) {
            this.taken = taken;
        }

        @Override
        public void value(JsonScalar value) {
            if (taken == steps.size()) {
                add(value);
            }
        }

        @Override
        public @Nullable Visitor member(String name) {
            if (taken < steps.size() && name.equals(steps.get(taken))) {
                return new Step(taken + 1);
            }
            if (taken == steps.size() - 1
                    && similarNames.size() < MAX_QUOTED
                    && Spelling.isAlike(name, steps.get(taken))) {
                similarNames.add(name);
            }
            return null;
        }

        @Override
        public void item(Consumer<Visitor> members) {
            members.accept(this);
        }
    }
}
