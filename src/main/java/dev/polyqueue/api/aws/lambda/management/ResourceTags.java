package dev.polyqueue.api.aws.lambda.management;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;

/** The body of TagResource, and the result of ListTags. */
record ResourceTags(@JsonInclude(JsonInclude.Include.ALWAYS) Map<String, String> tags) {}
