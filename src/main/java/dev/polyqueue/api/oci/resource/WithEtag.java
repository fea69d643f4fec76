package dev.polyqueue.api.oci.resource;

import dev.polyqueue.api.oci.OciHttp;
import org.springframework.http.ResponseEntity;

/** The body of a resource, and the etag of the state that it shows (contract section 5.4). */
public record WithEtag<T>(T body, String etag) {

    /** Sets the header directly, because Spring's {@code eTag} would add quotation marks. */
    public ResponseEntity<T> toResponse() {
        return ResponseEntity.ok().header(OciHttp.ETAG, etag).body(body);
    }
}
