/** Tests of the SDK for Java before version 2. They run separately, because both versions have the same class names. */
@org.jspecify.annotations.NullMarked
package dev.polyqueue.api.mns.conformance.older;
