package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.conformance.Oci;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;

/** The default accounts of OCI Queue and MNS, for tests marked {@code @UsesExclusiveServer}. */
final class SoleAccounts {

    static final TestServer SERVER = SharedServer.EXCLUSIVE.get();
    static final Mns MNS = Mns.on(SERVER);
    static final Oci OCI = Oci.on(SERVER);
    static final TestAccount OF_MNS = TestAccount.on(SERVER, Mns.ACCOUNT);
    static final TestAccount OF_OCI = TestAccount.on(SERVER, Tenancies.DEFAULT_ACCOUNT);

    private SoleAccounts() {}
}
