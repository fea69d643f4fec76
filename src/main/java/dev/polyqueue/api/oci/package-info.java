/**
 * The OCI Queue API: REST under {@code /20210201}. Each operation is a method of a controller in {@code queue},
 * {@code consumergroup}, {@code message} or {@code workrequest}. The package {@code web} connects them to the web
 * server. This package holds the code that they share, such as the {@linkplain dev.polyqueue.api.oci.OciErrors errors}.
 *
 * <p>Section numbers in this package and its subpackages refer to {@code spec/oci-queue.md}.
 */
@NullMarked
package dev.polyqueue.api.oci;

import org.jspecify.annotations.NullMarked;
