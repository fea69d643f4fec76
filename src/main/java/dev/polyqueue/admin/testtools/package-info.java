/**
 * Tools for tests over HTTP, below {@code /_polyqueue/}: they show what happened to messages, wait for it, move the clock of an
 * account, inject faults, and reset everything. {@code openapi/test-tools.yaml} describes the requests and {@code docs/testing.md}
 * how to use them. This package has what its subpackages share, and depends on none of them.
 */
@NullMarked
package dev.polyqueue.admin.testtools;

import org.jspecify.annotations.NullMarked;
