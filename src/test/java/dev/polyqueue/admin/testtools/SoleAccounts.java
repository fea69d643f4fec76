package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.conformance.Oci;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;

/** A server for tests that change everything in the only accounts of OCI Queue and MNS. They take turns. */
final class SoleAccounts {

    /** The lock that such tests hold. */
    static final String LOCK = "the accounts of OCI and MNS with test tools";

    static final TestServer SERVER = SharedServer.WITH_RESETS.get();
    static final Mns MNS = Mns.on(SERVER);
    static final Oci OCI = Oci.on(SERVER);
    static final TestAccount OF_MNS = TestAccount.on(SERVER, Mns.ACCOUNT);
    static final TestAccount OF_OCI = TestAccount.on(SERVER, Tenancies.DEFAULT_ACCOUNT);

    private SoleAccounts() {}
}
