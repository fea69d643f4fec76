package dev.polyqueue.admin.testtools.check;

import java.util.List;
import java.util.Set;

/**
 * Signals a failed check. {@link CheckFailedAdvice} responds with its message, followed by the context from
 * {@link ReportGenerator#complete}.
 */
final class CheckFailedException extends RuntimeException {

    private final int status;
    private final String code;
    private final transient Set<String> accounts;

    /**
     * @param status 408 if a wait timed out, otherwise 409
     * @param text whole sentences, on one or more lines
     */
    CheckFailedException(int status, String code, String text, Set<String> accounts) {
        super(text, null, false, false);
        this.status = status;
        this.code = code;
        this.accounts = accounts;
    }

    /** The expected events or requests did not happen in time. */
    static CheckFailedException timeout(String text, Set<String> accounts) {
        return new CheckFailedException(408, "Timeout", text, accounts);
    }

    /** The check failed, and waiting longer would not help. */
    static CheckFailedException conflict(String code, String text, Set<String> accounts) {
        return new CheckFailedException(409, code, text, accounts);
    }

    /** The templates do not have what a test has named. The account's activity is irrelevant, and is left out. */
    static CheckFailedException inTemplate(String code, String text) {
        return conflict(code, text, Set.of());
    }

    /** The same failure with more lines. */
    CheckFailedException followedBy(List<String> lines) {
        return lines.isEmpty()
                ? this
                : new CheckFailedException(status, code, getMessage() + "\n" + String.join("\n", lines), accounts);
    }

    int status() {
        return status;
    }

    String code() {
        return code;
    }

    Set<String> accounts() {
        return accounts;
    }
}
