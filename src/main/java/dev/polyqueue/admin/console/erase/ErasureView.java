package dev.polyqueue.admin.console.erase;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The progress of an erasure that was started.
 *
 * @param status {@code running}, {@code completed} or {@code failed}. It is completed only if no match remains
 * @param text says how it is going or has ended
 * @param erased how many messages it has erased; absent until it has checked its work
 * @param remaining how many still matched then
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ErasureView(
        String id,
        String status,
        String text,
        @Nullable Long erased,
        @Nullable Long remaining) {}
