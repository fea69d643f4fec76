/**
 * Connects MNS to Spring MVC and Spring Security: recognizes its requests, checks signatures, resolves the arguments of
 * controllers and renders results and errors.
 */
@NullMarked
package dev.polyqueue.api.mns.web;

import org.jspecify.annotations.NullMarked;
