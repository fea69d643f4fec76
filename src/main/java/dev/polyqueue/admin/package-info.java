/**
 * HTTP endpoints about the server itself, in addition to Spring Boot's actuator: LocalStack's health checks and the start
 * page. {@code openapi/server.yaml} describes them.
 */
@NullMarked
package dev.polyqueue.admin;

import org.jspecify.annotations.NullMarked;
