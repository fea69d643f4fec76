package dev.polyqueue.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.TestServer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.RequestMappingInfoHandlerMapping;
import tools.jackson.databind.JsonNode;

/** The hand-written document describes exactly the operations that are in no other. */
class ServerDocumentIT {

    /** Operations that AWS's handler mappings find, and health groups, which Spring maps with a wildcard. */
    private static final Set<String> NOT_LISTED = Set.of(
            "get /_aws/sns/sms-messages",
            "delete /_aws/sns/sms-messages",
            "get /_aws/sqs/messages",
            "post /_aws/sqs/messages",
            "get /_aws/sqs/messages/{region}/{account}/{queue}",
            "post /_aws/sqs/messages/{region}/{account}/{queue}",
            "get /actuator/health/readiness",
            "get /actuator/health/liveness");

    @Test
    void everyOperationOutsideTheQueueApisIsInADocument() {
        Set<String> answered = new TreeSet<>(NOT_LISTED);
        for (String mapping : List.of("requestMappingHandlerMapping", "webEndpointServletHandlerMapping")) {
            TestServer.shared()
                    .bean(mapping, RequestMappingInfoHandlerMapping.class)
                    .getHandlerMethods()
                    .keySet()
                    .forEach(info -> add(info, answered));
        }
        answered.removeIf(operation -> operation.matches("get /(v3/api-docs|swagger-ui).*")); // Springdoc's own
        answered.remove("get /statistics/queues/"); // another spelling of a documented path

        assertThat(Stream.of(ApiDocument.SERVER, ApiDocument.CONSOLE, ApiDocument.TEST_TOOLS)
                        .flatMap(document -> Document.of(document).operations().stream())
                        .filter(operation -> !operation.method().equals("head")) // implied by every get
                        .map(operation -> operation.method() + " " + operation.path()))
                .containsExactlyInAnyOrderElementsOf(answered);
    }

    @Test
    void theServerDocumentListsAllOpenApiDocuments() {
        List<String> described = new ArrayList<>();
        for (JsonNode name : Document.of(ApiDocument.SERVER).root().at("/components/schemas/DocumentName/enum")) {
            described.add("/openapi/" + name.stringValue());
        }

        assertThat(described)
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(ApiDocument.values())
                        .map(ApiDocument::path)
                        .toList());
    }

    private static void add(RequestMappingInfo info, Set<String> answered) {
        for (RequestMethod verb : info.getMethodsCondition().getMethods()) {
            for (String path : info.getPatternValues()) {
                if (!path.endsWith("/**")) {
                    answered.add(verb.name().toLowerCase(Locale.ROOT) + " "
                            + path.replaceFirst("\\{requiredMetricName}", "{name}"));
                }
            }
        }
    }
}
