/**
 * The constraints of requests, and the errors that their violations become (contract section 5.2).
 */
@NullMarked
package dev.polyqueue.api.oci.validation;

import org.jspecify.annotations.NullMarked;
