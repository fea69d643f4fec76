package dev.polyqueue.platform.http;

import org.apache.coyote.http11.Http11NioProtocol;

/** Tomcat's usual protocol on a {@link ServerEndpoint}. Public because Tomcat creates it by its name. */
public final class ServerProtocol extends Http11NioProtocol {

    public ServerProtocol() {
        super(new ServerEndpoint());
    }

    ServerEndpoint endpoint() {
        return (ServerEndpoint) getEndpoint();
    }
}
