/** Tests of the signatures of the management API of MNS. */
@NullMarked
package dev.polyqueue.api.mns.management.web;

import org.jspecify.annotations.NullMarked;
