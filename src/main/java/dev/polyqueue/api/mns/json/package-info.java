/**
 * The JSON API for MNS messages (SMQProxy, version 2026-04-09). Its controllers convert to and from the records of the
 * XML API, whose services do the work.
 *
 * <p>Section numbers in this package and its subpackages refer to {@code spec/smq-json.md}.
 */
@NullMarked
package dev.polyqueue.api.mns.json;

import org.jspecify.annotations.NullMarked;
