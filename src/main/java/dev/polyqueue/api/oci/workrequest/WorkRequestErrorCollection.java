package dev.polyqueue.api.oci.workrequest;

import java.util.List;

/** The body of ListWorkRequestErrors. */
record WorkRequestErrorCollection(List<WorkRequestError> items) {}
