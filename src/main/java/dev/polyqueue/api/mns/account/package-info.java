/**
 * The operations on MNS accounts.
 */
@NullMarked
package dev.polyqueue.api.mns.account;

import org.jspecify.annotations.NullMarked;
