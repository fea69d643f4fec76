/**
 * Connects the controllers of SNS and STS to Spring MVC and Spring Security: recognizes requests, authenticates their
 * callers, binds and validates their parameters, and renders errors.
 */
@NullMarked
package dev.polyqueue.api.aws.sns.web;

import org.jspecify.annotations.NullMarked;
