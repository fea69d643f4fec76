/**
 * Connects the controllers of Lambda to Spring MVC and Spring Security: recognizes requests, authenticates their
 * callers, binds their parameters, and renders errors.
 */
@NullMarked
package dev.polyqueue.api.aws.lambda.web;

import org.jspecify.annotations.NullMarked;
