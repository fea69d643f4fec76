package dev.polyqueue.platform.openapi;

import org.springdoc.core.models.GroupedOpenApi;

/** The OpenAPI documents. Those without a {@link GroupedOpenApi} bean are written by hand. */
public enum ApiDocument {
    SQS("Amazon SQS", "sqs"),
    SNS("Amazon SNS", "sns"),
    LAMBDA("AWS Lambda", "lambda"),
    OCI_QUEUE("OCI Queue", "oci-queue"),
    MNS("Alibaba Cloud MNS", "mns"),
    MNS_JSON("Alibaba Cloud MNS: messages in JSON", "smq-json"),
    MNS_MANAGEMENT("Alibaba Cloud MNS: management", "mns-open"),
    CONSOLE("Console", "console"),
    TEST_TOOLS("Test tools", "test-tools"),
    SERVER("Server", "server");

    /** The folder of the documents, both on the class path and in URLs. */
    static final String FOLDER = "/openapi/";

    private final String title;
    private final String id;

    ApiDocument(String title, String id) {
        this.title = title;
        this.id = id;
    }

    /** The name under which Swagger UI lists the document. */
    public String title() {
        return title;
    }

    /** The name of the document's files and of its Springdoc group. */
    public String id() {
        return id;
    }

    /** The URL path at which the server provides the document's file. */
    public String path() {
        return FOLDER + id + ".yaml";
    }

    /** Returns a builder for the Springdoc group that generates this document from the controllers under a package. */
    public GroupedOpenApi.Builder generatedFrom(String controllerPackage) {
        Supplement supplement = new Supplement(id);
        return GroupedOpenApi.builder()
                .group(id)
                .displayName(title)
                .packagesToScan(controllerPackage)
                .addRouterOperationCustomizer(supplement)
                .addOperationCustomizer(supplement)
                .addOpenApiCustomizer(supplement);
    }
}
