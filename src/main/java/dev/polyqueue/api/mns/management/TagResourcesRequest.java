package dev.polyqueue.api.mns.management;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;

/**
 * Tags to add.
 *
 * @param tag a resource can have up to 20
 */
record TagResourcesRequest(@NotNull List<@Valid TagParameter> tag) {}
