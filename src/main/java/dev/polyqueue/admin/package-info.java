/**
 * The server's own HTTP endpoints, besides Spring Boot's actuator. This package has the start page, the health checks
 * and init scripts that are compatible with LocalStack and ElasticMQ (see {@code openapi/server.yaml}), and the error
 * handling that it shares with its subpackages, the console and the test tools.
 */
@NullMarked
package dev.polyqueue.admin;

import org.jspecify.annotations.NullMarked;
