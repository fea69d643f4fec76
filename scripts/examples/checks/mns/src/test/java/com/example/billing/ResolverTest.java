package com.example.billing;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.polyqueue.junit.PolyqueueTest;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

/** The client's jar has the resolver. */
@PolyqueueTest
class ResolverTest {

    @Test
    void isPackagedAndWorks() throws UnknownHostException {
        assertNotNull(PolyqueueTest.class.getResource("QueueHostResolver.class"));
        assertNotNull(PolyqueueTest.class.getResource("/META-INF/services/java.net.spi.InetAddressResolverProvider"));
        assertTrue(InetAddress.getByName("localhost").isLoopbackAddress());

        var refusal = assertThrows(UnknownHostException.class, () -> InetAddress.getByName("0.mns.test.aliyuncs.com"));

        assertTrue(refusal.getMessage().contains("blocked a request"), refusal.getMessage());
    }
}
