package dev.polyqueue.platform.web;

import java.util.List;
import org.apache.coyote.http11.Http11NioProtocol;

/** Tomcat's usual protocol on a {@link MultiPortEndpoint}. Public because Tomcat creates it by its name. */
public final class MultiPortProtocol extends Http11NioProtocol {

    public MultiPortProtocol() {
        super(new MultiPortEndpoint());
    }

    void setAdditionalPorts(List<Integer> ports) {
        ((MultiPortEndpoint) getEndpoint()).setAdditionalPorts(ports);
    }
}
