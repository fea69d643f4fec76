/**
 * The filters of OCI consumer groups (contract sections 4.3 and 4.4).
 * {@link dev.polyqueue.api.oci.filter.FilterLanguage} parses a filter with the grammar {@code Filter.g4} into a tree of
 * conditions, which is evaluated for each message put.
 */
@NullMarked
package dev.polyqueue.api.oci.filter;

import org.jspecify.annotations.NullMarked;
