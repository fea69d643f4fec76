package dev.polyqueue.api.mns.management;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;

/**
 * The resources whose tags a request changes.
 *
 * @param resourceId the names of up to 50 queues or topics
 */
record ResourcesRequest(
        @NotNull ResourceType resourceType,

        @NotNull @Size(max = 50, message = "There must not be more than {max} values of ResourceId")
        List<String> resourceId) {}
