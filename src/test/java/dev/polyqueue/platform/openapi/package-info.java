/** Tests that the OpenAPI documents match the server and that Swagger UI shows them. */
@NullMarked
package dev.polyqueue.platform.openapi;

import org.jspecify.annotations.NullMarked;
