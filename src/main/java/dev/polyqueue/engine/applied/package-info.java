/** Stores what queue files declared when they were last applied, and lets one server at a time apply its files. */
@NullMarked
package dev.polyqueue.engine.applied;

import org.jspecify.annotations.NullMarked;
