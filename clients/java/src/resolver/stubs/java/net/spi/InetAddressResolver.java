package java.net.spi;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.stream.Stream;

/** Declares what QueueHostResolver uses of Java 18's interface, so that Java 17 can compile it. Not packaged. */
public interface InetAddressResolver {

    Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException;

    String lookupByAddress(byte[] address) throws UnknownHostException;

    final class LookupPolicy {}
}
