package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.security.keys.Rights;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Whoever access control decides about: a request's caller, or an earlier caller for whom the server still acts. */
public interface AwsPrincipal {

    String account();

    /** The region that the request is for. */
    String region();

    /**
     * The verified signer; null if the request needs no signature: on a server without keys, where everything is
     * allowed, and for the links in SNS messages.
     */
    @Nullable
    Signer signer();

    /** The policy condition keys that describe the HTTP request, such as {@code aws:sourceip}, in lower case. */
    Map<String, String> requestConditionKeys();

    /** The rights configured for the key. */
    default Rights rights() {
        Signer signer = signer();
        return signer == null ? Rights.ALL : signer.key().rights();
    }

    /** The IAM user's ARN. */
    default String arn() {
        return new Arn(Arn.partitionOf(region()), "iam", "", account(), "user/" + name()).toString();
    }

    /** The key's name. On a server without keys, all callers have the same name. */
    default String name() {
        Signer signer = signer();
        return signer == null ? "polyqueue" : signer.key().name();
    }

    /** The value of a policy condition key, given in lower case; null if the request has none. */
    default @Nullable String conditionKey(String name) {
        Signer signer = signer();
        if (signer == null) {
            return null;
        }
        return switch (name) {
            case "aws:currenttime" -> signer.time().toString();
            case "aws:epochtime" -> Long.toString(signer.time().getEpochSecond());
            case "aws:principalaccount" -> account();
            case "aws:principalarn" -> arn();
            case "aws:principaltype" -> "User";
            case "aws:requestedregion" -> region();
            case "aws:userid" -> signer.key().id();
            case "aws:username" -> signer.key().name();
            default -> requestConditionKeys().get(name);
        };
    }
}
