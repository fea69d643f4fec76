package dev.polyqueue.api.aws.protocol;

/** How a service writes lists and maps in the query protocol, in requests and in responses. */
public enum QueryStyle {
    /** As in SQS: {@code Attribute.1.Name}. Empty collections are left out of responses. */
    FLATTENED,
    /**
     * As in SNS and STS: {@code Tags.member.1.Key} and {@code Attributes.entry.1.key} (SNS contract sections 1.2, 1.3).
     */
    WRAPPED;

    /** The name of the key in the entries of a map. */
    String keyName(Member map) {
        return hasPlainEntries(map) ? "key" : map.keyName();
    }

    String valueName(Member map) {
        return hasPlainEntries(map) ? "value" : "Value";
    }

    /** The name of the items inside the wrapper of a list or a map. */
    static String itemName(Member collection) {
        return collection.kind() == Member.Kind.MAP ? "entry" : "member";
    }

    private boolean hasPlainEntries(Member map) {
        return this == WRAPPED && !map.valueType().isRecord();
    }
}
