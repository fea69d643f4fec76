/**
 * Matches JSON documents against the patterns of SNS's filter policies and Lambda's filter criteria. A document is
 * streamed and never becomes a tree, and a compiled pattern is linear in its text. AWS's Event Ruler library only
 * validates conditions: its state machines take up to 750 bytes for each character of a pattern, and its running time
 * grows with the product of a document's array lengths.
 */
@NullMarked
package dev.polyqueue.api.aws.filter;

import org.jspecify.annotations.NullMarked;
