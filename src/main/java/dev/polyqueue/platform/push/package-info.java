/** HTTP push support for the topics of all APIs: the client, the allow-list, a failure log and the signing key. */
@NullMarked
package dev.polyqueue.platform.push;

import org.jspecify.annotations.NullMarked;
