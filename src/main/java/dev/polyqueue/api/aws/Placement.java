package dev.polyqueue.api.aws;

import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.provisioning.AccountMapping;
import java.util.Objects;

/**
 * The account and region in which a declared queue or topic is created.
 *
 * @param declaredAccount the account in the file, or else the default one
 * @param wanted false if the account is skipped, so that the declaration is only checked
 */
public record Placement(String declaredAccount, String account, String region, boolean wanted) {

    /** The key of the account. */
    public static final String ACCOUNT = "account";

    /** The key of the region. */
    public static final String REGION = "region";

    /** Reads the two keys. Mistakes are added to the problems of the section. */
    public static Placement read(Section section, AwsSettings settings, AccountMapping accounts) {
        String declared = section.text(ACCOUNT, settings.account(), AwsSettings::isAccount, "be 12 digits");
        String mapped = accounts.accountFor(declared, declared.equals(settings.account()));
        String region = section.text(
                REGION, settings.region(), AwsSettings::isRegion, "consist of letters, digits and hyphens");
        return new Placement(
                declared,
                Objects.requireNonNullElse(mapped, declared),
                settings.oneRegion() ? settings.region() : region,
                mapped != null);
    }

    /** The placement of a queue or topic that already exists. */
    public static Placement of(String account, String region) {
        return new Placement(account, account, region, true);
    }

    /** Changes the declared account to the actual one in a text's ARNs, and where a policy names it. */
    public String moveArns(String text) {
        return text.replace(":" + declaredAccount + ":", ":" + account + ":")
                .replace('"' + declaredAccount + '"', '"' + account + '"'); // a policy's principal or source account
    }

    /** The reverse of {@link #moveArns}: rewrites an account's own ARNs for the default account. */
    public static String forDefaultAccount(String text, String account, AwsSettings settings) {
        return new Placement(account, settings.account(), settings.region(), true).moveArns(text);
    }
}
