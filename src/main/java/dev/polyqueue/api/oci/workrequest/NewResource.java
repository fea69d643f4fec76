package dev.polyqueue.api.oci.workrequest;

import dev.polyqueue.api.oci.Ocid;

/** The OCID and the compartment of a resource that does not exist yet. */
public record NewResource(Ocid ocid, String compartment) {}
