/**
 * Connects the management API to Spring MVC and Spring Security: recognizes its requests, reads their parameters,
 * checks their signatures and writes the responses. Sections are those of {@code spec/mns-open.md}.
 */
@NullMarked
package dev.polyqueue.api.mns.management.web;

import org.jspecify.annotations.NullMarked;
