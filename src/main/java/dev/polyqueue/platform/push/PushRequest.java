package dev.polyqueue.platform.push;

import java.util.Map;

/** An HTTP request that pushes a message to an endpoint. */
public record PushRequest(HttpAddress to, Map<String, String> headers, byte[] body) {}
