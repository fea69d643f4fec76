package dev.polyqueue.api.aws.sqs.protocol;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a request, or of a structure inside it, in either protocol. Absent scalars are null, absent collections
 * empty. A value of the wrong type is refused when it is read, so an action reads all its parameters before it checks any
 * (contract section 2).
 */
public interface Parameters {

    @Nullable
    String text(Member member);

    @Nullable
    Integer integer(Member member);

    /** The bytes of a value that both protocols send as base64 (contract section 4.2). */
    default byte @Nullable [] binary(Member member) {
        String text = text(member);
        try {
            return text == null ? null : Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException notBase64) {
            throw SqsError.NOT_BASE64.exception(member.json());
        }
    }

    List<String> texts(Member member);

    /** Values by name, in the order sent. */
    Map<String, String> map(Member member);

    /** A list of structures. */
    List<Parameters> list(Member member);

    /** Structures by name, in the order sent. */
    Map<String, Parameters> structures(Member member);
}
