package dev.polyqueue.api.mns.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.mns.MnsKeys;
import dev.polyqueue.api.mns.error.ErrorCode;
import dev.polyqueue.platform.openapi.ApiDocument;
import dev.polyqueue.platform.openapi.Document;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.Test;

/** The lists that name the operations and errors of MNS agree with its controllers. */
class MnsHandlerMappingIT {

    @Test
    void keysCanBeGivenTheRightToEveryOperationExceptThePublicOne() {
        assertThat(TestServer.shared().bean(MnsHandlerMapping.class).actions())
                .filteredOn(action -> !action.equals("GetSigningCertificate"))
                .containsExactlyInAnyOrderElementsOf(MnsKeys.ACTIONS);
    }

    @Test
    void theOpenApiDocumentListsExactlyTheExistingErrorCodes() {
        assertThat(ErrorCode.values())
                .extracting(ErrorCode::code)
                .containsExactlyInAnyOrderElementsOf(
                        Document.of(ApiDocument.MNS).valuesOf("Code"));
    }
}
