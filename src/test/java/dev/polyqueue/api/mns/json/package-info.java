/** Tests of the JSON API for MNS messages. Sections are those of {@code spec/smq-json.md}. */
@NullMarked
package dev.polyqueue.api.mns.json;

import org.jspecify.annotations.NullMarked;
