/**
 * The errors of MNS.
 */
@NullMarked
package dev.polyqueue.api.mns.error;

import org.jspecify.annotations.NullMarked;
