/**
 * Describes MNS to the console, the test tools and Springdoc.
 */
@NullMarked
package dev.polyqueue.api.mns.description;

import org.jspecify.annotations.NullMarked;
