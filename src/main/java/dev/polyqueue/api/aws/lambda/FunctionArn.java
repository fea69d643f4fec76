package dev.polyqueue.api.aws.lambda;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.engine.function.FunctionKey;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The ARN of a function (contract sections 1 and 6).
 *
 * @param qualifier a version or alias, which is only displayed; null if there is none
 */
public record FunctionArn(
        String region,
        String account,
        String name,
        @Nullable String qualifier) {

    static final String SERVICE = "lambda";

    private static final String NAME = "[A-Za-z0-9_-]{1,64}";
    private static final String QUALIFIED_NAME = "(?<name>" + NAME + ")(:(?<qualifier>[A-Za-z0-9$._-]{1,128}))?";
    private static final Pattern RESOURCE = Pattern.compile("function:" + QUALIFIED_NAME);
    private static final Pattern PARTIAL = Pattern.compile("((?<account>[0-9]{12}):function:)?" + QUALIFIED_NAME);

    public static FunctionArn of(FunctionKey key) {
        return new FunctionArn(key.region(), key.account(), key.name(), null);
    }

    /** Whether the text is a function's name, without a version or alias. */
    public static boolean isName(String text) {
        return text.matches(NAME);
    }

    /** Parses a whole ARN; empty if the text is not that of a function. */
    public static Optional<FunctionArn> parse(String text) {
        return Arn.parse(text)
                .filter(arn -> arn.service().equals(SERVICE))
                .flatMap(arn -> Optional.of(RESOURCE.matcher(arn.resource()))
                        .filter(Matcher::matches)
                        .map(resource -> of(arn.region(), arn.account(), resource)));
    }

    /**
     * Reads the member {@code FunctionName}: a name, an ARN or {@code <account>:function:<name>}.
     *
     * @param oneRegion whether to ignore the region of an ARN
     * @throws AwsException if it is malformed, or names another account or region than the caller's
     */
    public static FunctionArn resolve(String text, String account, String region, boolean oneRegion) {
        Matcher partial = PARTIAL.matcher(text);
        FunctionArn arn = partial.matches()
                ? of(region, partial.group("account") == null ? account : partial.group("account"), partial)
                : parse(text).orElseThrow(() -> LambdaError.FUNCTION_NAME.exception(text));
        if (!arn.account.equals(account) || !(oneRegion || arn.region.equals(region))) {
            throw LambdaError.FOREIGN_FUNCTION.exception(account, region, text);
        }
        return new FunctionArn(region, account, arn.name, arn.qualifier);
    }

    private static FunctionArn of(String region, String account, Matcher qualifiedName) {
        return new FunctionArn(region, account, qualifiedName.group("name"), qualifiedName.group("qualifier"));
    }

    public FunctionKey key() {
        return new FunctionKey(account, region, name);
    }

    public Arn toArn() {
        String resource = "function:" + name + (qualifier == null ? "" : ":" + qualifier);
        return new Arn(Arn.partitionOf(region), SERVICE, region, account, resource);
    }

    @Override
    public String toString() {
        return toArn().toString();
    }
}
