/** Tests of the management API of MNS. Sections are those of {@code spec/mns-open.md}. */
@NullMarked
package dev.polyqueue.api.mns.management;

import org.jspecify.annotations.NullMarked;
