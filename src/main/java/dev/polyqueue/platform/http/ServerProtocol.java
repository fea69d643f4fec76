package dev.polyqueue.platform.http;

import java.nio.charset.StandardCharsets;
import org.apache.coyote.Processor;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.coyote.http11.Http11Processor;
import org.apache.tomcat.util.buf.MessageBytes;
import org.jspecify.annotations.Nullable;

/**
 * Tomcat's usual protocol on a {@link ServerEndpoint}, which also accepts underscores in host names. Public because
 * Tomcat creates it by its name.
 */
public final class ServerProtocol extends Http11NioProtocol {

    public ServerProtocol() {
        super(new ServerEndpoint());
    }

    ServerEndpoint endpoint() {
        return (ServerEndpoint) getEndpoint();
    }

    @Override
    protected Processor createProcessor() {
        return new Http11Processor(this, getAdapter()) {

            /** Container names often have underscores, and Tomcat has no setting for them. It checks the rest. */
            @Override
            protected void parseHost(@Nullable MessageBytes header) {
                endpoint().headersReceived(socketWrapper); // Tomcat calls this once for every complete request head
                if (header == null || header.isNull() || header.getByteChunk().indexOf('_', 0) < 0) {
                    super.parseHost(header);
                    return;
                }
                String host = header.toString();
                byte[] withLetters = host.replace('_', 'x').getBytes(StandardCharsets.ISO_8859_1);
                MessageBytes standard = MessageBytes.newInstance();
                standard.setBytes(withLetters, 0, withLetters.length);
                super.parseHost(standard);
                if (!getErrorState().isError()) {
                    request.serverName()
                            .setString(host.substring(0, request.serverName().getLength()));
                }
            }
        };
    }
}
