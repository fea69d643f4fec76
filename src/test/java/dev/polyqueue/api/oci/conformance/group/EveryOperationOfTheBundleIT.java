package dev.polyqueue.api.oci.conformance.group;

import dev.polyqueue.api.oci.conformance.EveryOperationIT;

/** Calls the operations that both generations of the SDK support with the newer one. */
class EveryOperationOfTheBundleIT extends EveryOperationIT {}
