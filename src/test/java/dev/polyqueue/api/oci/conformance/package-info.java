/**
 * Tests of the OCI Queue contract over HTTP, mostly with Oracle's SDK for Java, in the generation without consumer
 * groups. Each test names the section that it proves; A1 to C17 are the acceptance checks.
 */
@NullMarked
package dev.polyqueue.api.oci.conformance;

import org.jspecify.annotations.NullMarked;
