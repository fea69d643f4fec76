package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.testing.ServerProcess;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pins what the endpoint relies on in Tomcat, whose one acceptor counts all connections that it gets from there. */
class ServerEndpointTest {

    @Test
    @Timeout(60)
    void oneAcceptorGetsTheConnectionsOfAllPortsUntilTheyAreClosed() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        int additional = ServerProcess.freePort();
        ServerEndpoint endpoint = new ServerEndpoint();
        endpoint.setAddress(loopback);
        endpoint.setPort(0);
        endpoint.setAdditionalPorts(List.of(additional));
        endpoint.initServerSocket();
        List<Integer> ports = List.of(endpoint.getLocalPort(), additional);

        for (int port : ports) {
            try (Socket client = new Socket(loopback, port);
                    SocketChannel accepted = endpoint.serverSocketAccept()) {
                assertThat(accepted.getRemoteAddress()).isEqualTo(client.getLocalSocketAddress());
            }
        }
        endpoint.doCloseServerSocket();

        for (int port : ports) {
            assertThatThrownBy(() -> new Socket(loopback, port).close()).isInstanceOf(ConnectException.class);
        }
    }
}
