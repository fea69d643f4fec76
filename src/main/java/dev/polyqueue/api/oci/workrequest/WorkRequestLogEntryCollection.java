package dev.polyqueue.api.oci.workrequest;

import java.util.List;

/** The body of ListWorkRequestLogs. */
record WorkRequestLogEntryCollection(List<WorkRequestLogEntry> items) {}
