/**
 * Reads and writes the XML of MNS, and binds it to records.
 */
@NullMarked
package dev.polyqueue.api.mns.xml;

import org.jspecify.annotations.NullMarked;
