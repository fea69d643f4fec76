package dev.polyqueue.api.oci.conformance.group;

import com.oracle.bmc.auth.AuthCachingPolicy;
import com.oracle.bmc.auth.BasicAuthenticationDetailsProvider;
import dev.polyqueue.api.oci.conformance.Clients;
import java.io.InputStream;

/** Credentials whose tenancy can change while a client uses them. */
@AuthCachingPolicy(cacheKeyId = false, cachePrivateKey = true)
final class ChangingCaller implements BasicAuthenticationDetailsProvider {

    private volatile BasicAuthenticationDetailsProvider current = Clients.caller();

    void moveTo(String tenancy) {
        current = Clients.caller(tenancy);
    }

    @Override
    public String getKeyId() {
        return current.getKeyId();
    }

    @Override
    public InputStream getPrivateKey() {
        return current.getPrivateKey();
    }

    @Override
    @Deprecated
    public String getPassPhrase() {
        return null;
    }

    @Override
    public char[] getPassphraseCharacters() {
        return null;
    }
}
