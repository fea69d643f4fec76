package dev.polyqueue.api.oci.workrequest;

import java.util.List;

/** The body of ListWorkRequests. */
record WorkRequestSummaryCollection(List<WorkRequest> items) {}
