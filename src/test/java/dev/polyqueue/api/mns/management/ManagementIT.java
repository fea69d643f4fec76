package dev.polyqueue.api.mns.management;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.management.Management.Style;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.AfterAll;

/** The actions, through Alibaba's clients. Each test has an account of its own, which its key selects. */
@Contract("4")
class ManagementIT {

    private static final String OFF = "{\"Enabled\":false}";
    private static final TestServer SERVER = TestServer.shared();
    private static final CreatedAccount ACCOUNT = CreatedAccount.with("");
    private static final String KEY = ACCOUNT.tools.number;
    private static final MNSClient SDK = Mns.client(SERVER.url(), SignVersion.V2, KEY, "secret");

    private final Management api = client(Style.ACS3);
    private final Management terraform = client(Style.TERRAFORM);

    @AfterAll
    static void close() {
        SDK.close();
        ACCOUNT.close();
    }

    private static Management client(Style style) {
        return new Management(style, SERVER.url(), KEY, "secret");
    }
}
