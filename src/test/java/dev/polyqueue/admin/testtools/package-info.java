/** Tests of the test tools, through the SDKs and plain HTTP. */
@NullMarked
package dev.polyqueue.admin.testtools;

import org.jspecify.annotations.NullMarked;
