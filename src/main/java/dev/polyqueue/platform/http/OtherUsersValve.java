package dev.polyqueue.platform.http;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;

/** Refuses the machine's other users, where the operating system tells who has connected. */
public final class OtherUsersValve extends ValveBase {

    private static final int REMEMBERED_CONNECTIONS = 10_000;

    private final SocketTable sockets = new SocketTable(Path.of("/proc"));

    /** By connection ID, because reading the table takes milliseconds. */
    private final Cache<String, Boolean> accepted = Caffeine.newBuilder()
            .maximumSize(REMEMBERED_CONNECTIONS)
            .executor(Runnable::run)
            .build();

    public OtherUsersValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        if (Exchange.find(request) != null || accepts(request)) { // a later dispatch has been checked before
            getNext().invoke(request, response);
        } else {
            Problem.of(
                            HttpServletResponse.SC_FORBIDDEN,
                            "OtherUser",
                            "This test server belongs to another user of this machine. To share it, set SERVER_ADDRESS")
                    .writeTo(response);
        }
    }

    private boolean accepts(Request request) {
        String connection = request.getServletConnection().getConnectionId();
        if (accepted.getIfPresent(connection) != null) {
            return true;
        }
        String client = request.getPeerAddr();
        String server = request.getLocalAddr();
        if (client == null // the connection is closed
                || server == null
                || sockets.isStranger(
                        new InetSocketAddress(client, request.getRemotePort()),
                        new InetSocketAddress(server, request.getLocalPort()))) {
            return false;
        }
        accepted.put(connection, true);
        return true;
    }
}
