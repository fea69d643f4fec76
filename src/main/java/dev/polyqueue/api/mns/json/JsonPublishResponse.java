package dev.polyqueue.api.mns.json;

/**
 * A message that was published.
 *
 * @param messageBodyMD5 the MD5 digest of the body in UTF-8, in upper-case hexadecimal digits
 */
record JsonPublishResponse(String messageId, String messageBodyMD5) {}
