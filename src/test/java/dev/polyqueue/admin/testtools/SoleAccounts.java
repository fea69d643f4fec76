package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;

/** The default account of MNS, for tests marked {@code @UsesExclusiveServer}. */
final class SoleAccounts {

    static final TestServer SERVER = SharedServer.EXCLUSIVE.get();
    static final Mns MNS = Mns.on(SERVER);
    static final TestAccount OF_MNS = TestAccount.on(SERVER, Mns.ACCOUNT);

    private SoleAccounts() {}
}
