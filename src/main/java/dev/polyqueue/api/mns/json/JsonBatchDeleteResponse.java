package dev.polyqueue.api.mns.json;

import dev.polyqueue.api.mns.message.BatchDeleteError;
import java.util.List;

/**
 * The messages in a batch that could not be deleted.
 *
 * @param code the first error's code
 * @param message the first error's text
 */
record JsonBatchDeleteResponse(String code, String message, List<BatchDeleteError> errors) {

    /** @param errors not empty */
    static JsonBatchDeleteResponse of(List<BatchDeleteError> errors) {
        return new JsonBatchDeleteResponse(
                errors.getFirst().errorCode(), errors.getFirst().errorMessage(), errors);
    }
}
