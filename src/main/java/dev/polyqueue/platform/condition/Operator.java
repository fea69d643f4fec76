package dev.polyqueue.platform.condition;

/** How a {@link Condition} compares. */
public enum Operator {
    EQUAL("="),
    NOT_EQUAL("!="),
    LESS("<"),
    AT_MOST("<="),
    GREATER(">"),
    AT_LEAST(">=");

    private final String symbol;

    Operator(String symbol) {
        this.symbol = symbol;
    }

    /** @param order the result of comparing a message's value to the condition's */
    public boolean accepts(int order) {
        return switch (this) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case LESS -> order < 0;
            case AT_MOST -> order <= 0;
            case GREATER -> order > 0;
            case AT_LEAST -> order >= 0;
        };
    }

    public boolean isOrdering() {
        return this != EQUAL && this != NOT_EQUAL;
    }

    @Override
    public String toString() {
        return symbol;
    }
}
