/**
 * The wire protocols of AWS (SQS contract section 1). All of them read and write the same records.
 *
 * <p>A component of such a record is a {@code String}, an {@code Integer}, a {@code byte[]} (Base64 on the wire), a
 * record, or a list or map of strings or records. Results can also have a {@code long}, a {@code boolean} or
 * {@code Utf8Bytes}. Its name on the wire is capitalized, unless {@code @JsonProperty} or {@code @QueryName} gives
 * another. An absent parameter is null or an empty collection, and these are left out of results.
 */
@NullMarked
package dev.polyqueue.api.aws.protocol;

import org.jspecify.annotations.NullMarked;
