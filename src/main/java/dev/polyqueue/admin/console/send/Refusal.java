package dev.polyqueue.admin.console.send;

/** @param line the line number, starting at 1 */
record Refusal(int line, String message) {}
