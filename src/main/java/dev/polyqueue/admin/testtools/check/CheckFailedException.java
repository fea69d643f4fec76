package dev.polyqueue.admin.testtools.check;

import java.util.Set;

/** A check has failed. {@link CheckFailedAdvice} answers with its text, followed by what every failure ends with. */
final class CheckFailedException extends RuntimeException {

    private final int status;
    private final String code;
    private final transient Set<String> accounts;

    /**
     * @param status 408 after a wait in vain, else 409
     * @param text whole sentences, on one line or more
     */
    CheckFailedException(int status, String code, String text, Set<String> accounts) {
        super(text, null, false, false);
        this.status = status;
        this.code = code;
        this.accounts = accounts;
    }

    /** What was expected has not happened in time. */
    static CheckFailedException timeout(String text, Set<String> accounts) {
        return new CheckFailedException(408, "Timeout", text, accounts);
    }

    /** Waiting longer would not help. */
    static CheckFailedException conflict(String code, String text, Set<String> accounts) {
        return new CheckFailedException(409, code, text, accounts);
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
