package dev.polyqueue.api.oci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.openapi.ApiDocument;
import dev.polyqueue.platform.openapi.Document;
import dev.polyqueue.testing.TestServer;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** The OpenAPI document describes all operations of the dialect, and nothing else. */
class OciRoutesIT {

    @Test
    void theOpenApiDocumentDescribesExactlyTheImplementedOperations() {
        assertThat(Document.of(ApiDocument.OCI_QUEUE).operations())
                .extracting(operation ->
                        operation.id() + " " + operation.method().toUpperCase(Locale.ROOT) + " " + operation.path())
                .containsExactlyInAnyOrderElementsOf(TestServer.shared().bean(OciRoutes.class).routes.stream()
                        .map(route -> route.operation() + " " + route.method() + " " + OciPath.VERSION + "/"
                                + String.join("/", route.template().parts()))
                        .toList());
    }
}
