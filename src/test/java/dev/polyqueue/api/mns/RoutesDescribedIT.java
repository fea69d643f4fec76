package dev.polyqueue.api.mns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.mns.push.PushConfiguration;
import dev.polyqueue.platform.openapi.ApiDocument;
import dev.polyqueue.platform.openapi.Document;
import dev.polyqueue.platform.openapi.Operation;
import dev.polyqueue.testing.TestServer;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The OpenAPI document of MNS describes exactly what the server can do. */
class RoutesDescribedIT {

    private static final String CERTIFICATE = "GetPushCertificate";

    private final Document document = Document.of(ApiDocument.MNS);
    private final Routes routes = TestServer.shared().bean(Routes.class);

    @Test
    void theOpenApiDocumentListsExactlyTheExistingOperations() {
        List<String> all = new ArrayList<>(routes.described());
        all.add(CERTIFICATE + " GET " + PushConfiguration.CERTIFICATE_PATH);

        assertThat(document.operations())
                .extracting(operation -> operation.id() + " " + method(operation) + " " + operation.plainPath())
                .containsExactlyInAnyOrderElementsOf(all);
    }

    /** Operations with the same path and method are distinguished by the parameters of their examples. */
    @Test
    void theParametersOfEachExampleSelectItsOperation() {
        for (Operation operation : document.operations()) {
            if (!operation.id().equals(CERTIFICATE)) {
                Routes.Match match = routes.find(
                        method(operation), MnsPath.of(operation.plainPath()), Query.parse(operation.query()));

                assertThat(match.operation()).isEqualTo(selectedByParameters(operation.id()));
            }
        }
    }

    @Test
    void theOpenApiDocumentListsExactlyTheExistingErrorCodes() throws ReflectiveOperationException {
        Set<String> codes = new TreeSet<>();
        for (Method error : MnsErrors.class.getDeclaredMethods()) {
            if (error.getReturnType() == MnsException.class && !Modifier.isPrivate(error.getModifiers())) {
                codes.add(((MnsException) error.invoke(null, arguments(error))).code());
            }
        }

        assertThat(codes).hasSizeGreaterThan(30).isEqualTo(document.valuesOf("Code"));
    }

    private static String method(Operation operation) {
        return operation.method().toUpperCase(Locale.ROOT);
    }

    /** A batch is recognized by its body only, so its parameters select the operation for a single message. */
    private static String selectedByParameters(String operation) {
        return operation.equals("BatchSendMessage") ? "SendMessage" : operation;
    }

    private static Object[] arguments(Method error) {
        return Arrays.stream(error.getParameterTypes())
                .map(type -> type == String.class ? "x" : type == int.class ? (Object) 1 : (Object) 1L)
                .toArray();
    }
}
