package dev.polyqueue.api.aws.sqs.web;

/** The response to a request without an action: an empty XML element, even if the client accepts only JSON (contract section 1). */
record UnknownOperationResponse() {}
