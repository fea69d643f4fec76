/**
 * What goes with TLS besides the SSL bundle that Spring Boot makes of the settings.
 */
@NullMarked
package dev.polyqueue.platform.tls;

import org.jspecify.annotations.NullMarked;
