/** Additions to Spring Boot's TLS support: a log of certificate expiry, and a plain HTTP port for health probes. */
@NullMarked
package dev.polyqueue.platform.tls;

import org.jspecify.annotations.NullMarked;
