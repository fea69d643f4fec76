package dev.polyqueue.api.aws.filter;

import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Is shown everything that a document has under one path (SNS contract section 6.1). Arrays within arrays are
 * flattened, and a dot in a name counts as nesting, so one path can have values, members and array items at once.
 */
interface Visitor {

    void value(JsonScalar value);

    /**
     * The visitor for a member; null to skip it.
     *
     * @param name has no dots, and may occur several times
     */
    @Nullable
    Visitor member(String name);

    /** The only names for which {@link #member} can return a visitor; null if it must be asked about all. */
    default @Nullable Set<String> wantedMembers() {
        return null;
    }

    /** @param members shows the members of an object in an array to a visitor. It must be called once */
    void item(Consumer<Visitor> members);
}
