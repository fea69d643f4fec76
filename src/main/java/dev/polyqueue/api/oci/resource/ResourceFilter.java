package dev.polyqueue.api.oci.resource;

import org.jspecify.annotations.Nullable;

/** The filters of a list. An entry must satisfy all that are set. */
public record ResourceFilter(
        @Nullable String id,
        @Nullable String displayName,
        @Nullable LifecycleState state) {

    public boolean matches(OciResource entry, long now) {
        return (id == null || id.equals(entry.id()))
                && (displayName == null || displayName.equals(entry.displayName()))
                && (state == null || state == entry.state(now));
    }
}
