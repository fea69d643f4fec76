/**
 * The OpenAPI documents of all APIs, and Swagger UI to read and try them.
 *
 * <p>Springdoc generates a document from the controllers of a {@link org.springdoc.core.models.GroupedOpenApi} when it
 * is first requested. Operations, parameters and schemas come from the signatures and constraints, and descriptions
 * from Javadoc. Examples and errors are in a {@link dev.polyqueue.platform.openapi.Supplement}. The folder
 * {@code openapi} of the sources has a copy of each generated document, next to the hand-written ones.
 */
@NullMarked
package dev.polyqueue.platform.openapi;

import org.jspecify.annotations.NullMarked;
