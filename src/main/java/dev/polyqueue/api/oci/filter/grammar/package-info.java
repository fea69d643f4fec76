/** The lexer, parser and visitor that ANTLR generates from {@code Filter.g4}. */
@NullUnmarked
package dev.polyqueue.api.oci.filter.grammar;

import org.jspecify.annotations.NullUnmarked;
