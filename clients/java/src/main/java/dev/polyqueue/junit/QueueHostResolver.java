package dev.polyqueue.junit;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses to look up the hosts that {@link QueueHosts} refuses, and leaves all others to Java's built-in resolver.
 *
 * <p>Java finds this class in {@code META-INF/services}. It is not meant to be used directly.
 */
public final class QueueHostResolver extends InetAddressResolverProvider {

    /** Called by Java. */
    public QueueHostResolver() {}

    @Override
    public String name() {
        return "Polyqueue";
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        InetAddressResolver builtIn = configuration.builtinResolver();
        return new InetAddressResolver() {

            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                Optional<String> refusal = QueueHosts.refusal(host);
                if (refusal.isPresent()) {
                    throw new UnknownHostException(refusal.get());
                }
                return builtIn.lookupByName(host, policy);
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                return builtIn.lookupByAddress(address);
            }
        };
    }
}
