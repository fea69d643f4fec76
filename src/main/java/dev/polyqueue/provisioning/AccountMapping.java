package dev.polyqueue.provisioning;

import org.jspecify.annotations.Nullable;

/** Decides in which account a declared queue or topic is created. */
@FunctionalInterface
public interface AccountMapping {

    /** Keeps the declared account. */
    AccountMapping AS_DECLARED = (declared, _) -> declared;

    /**
     * Returns the account to use, or null to skip the declaration.
     *
     * @param declared the account in the file, or else the default account of the API
     * @param isDefault whether that is the default account of the API
     */
    @Nullable
    String accountFor(String declared, boolean isDefault);
}
