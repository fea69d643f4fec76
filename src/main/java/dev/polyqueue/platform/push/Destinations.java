package dev.polyqueue.platform.push;

import dev.polyqueue.platform.settings.InvalidSettingException;
import java.math.BigInteger;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The allow-list of hosts that messages may be posted to. A host is matched by name first, then by address.
 *
 * @param privateNetworks whether this machine and private networks are allowed without being listed
 */
record Destinations(List<String> names, List<Network> networks, boolean privateNetworks) {

    private static final String ANY_HOST = "*";
    private static final String SUBDOMAINS = "*.";

    /** @throws InvalidSettingException if an entry is neither a host name nor a network */
    static Destinations of(List<String> hosts, boolean privateNetworks) {
        List<String> names = new ArrayList<>();
        List<Network> networks = new ArrayList<>();
        for (String host : hosts) {
            String entry = host.strip().toLowerCase(Locale.ROOT);
            if (Network.isAddress(entry)) {
                networks.add(Network.parse(entry));
            } else if (entry.equals(ANY_HOST) || entry.matches("(\\*\\.)?[a-z0-9_-]+(\\.[a-z0-9_-]+)*\\.?")) {
                names.add(entry);
            } else {
                throw new InvalidSettingException(
                        "polyqueue.push.hosts must contain host names, addresses or networks such as 10.0.0.0/8, but contains \""
                                + host + "\"");
            }
        }
        return new Destinations(names, networks, privateNetworks);
    }

    /**
     * Whether messages may be posted to a host.
     *
     * @param the endpoint's host name or address
     * @param address the address that the host currently resolves to
     */
    boolean allows(String host, InetAddress address) {
        return allowsByName(host)
                || privateNetworks && (address.isLoopbackAddress() || isPrivate(address))
                || networks.stream().anyMatch(network -> network.contains(address));
    }

    /** Whether a host is allowed regardless of its address. */
    boolean allowsByName(String host) {
        return names.contains(ANY_HOST) || matchesName(host.toLowerCase(Locale.ROOT));
    }

    /** Whether any host can be allowed by its address rather than its name. */
    boolean allowsAnyByAddress() {
        return privateNetworks || !networks.isEmpty();
    }

    private boolean matchesName(String host) {
        return names.stream()
                .anyMatch(name -> name.startsWith(SUBDOMAINS) ? host.endsWith(name.substring(1)) : host.equals(name));
    }

    /** Private IPv4 addresses (RFC 1918) and unique local IPv6 addresses (RFC 4193). */
    private static boolean isPrivate(InetAddress address) {
        return address instanceof Inet6Address
                ? (address.getAddress()[0] & 0xfe) == 0xfc
                : address.isSiteLocalAddress();
    }

    /**
     * An IP network: all addresses with a common prefix.
     *
     * @param bits the prefix length
     */
    record Network(InetAddress address, int bits) {

        private static final Pattern ADDRESS =
                Pattern.compile("([0-9]+(\\.[0-9]+){3}|\\[?[0-9a-f.]*:[0-9a-f:.]*\\]?)(/[0-9]{1,3})?");

        /** Whether a text looks like an address or network rather than a host name. */
        static boolean isAddress(String text) {
            return ADDRESS.matcher(text).matches();
        }

        /** @throws InvalidSettingException if the address or the prefix length is invalid */
        static Network parse(String text) {
            int slash = text.indexOf('/');
            try {
                InetAddress address = InetAddress.getByName(slash < 0 ? text : text.substring(0, slash));
                int maxBits = address.getAddress().length * Byte.SIZE;
                int bits = slash < 0 ? maxBits : Integer.parseInt(text.substring(slash + 1));
                if (bits <= maxBits) {
                    return new Network(address, bits);
                }
            } catch (UnknownHostException notAnAddress) {
                // reported below
            }
            throw new InvalidSettingException(
                    "polyqueue.push.hosts contains an invalid address or network: \"" + text + "\"");
        }

        boolean contains(InetAddress other) {
            byte[] bytes = address.getAddress();
            byte[] otherBytes = other.getAddress();
            return bytes.length == otherBytes.length
                    && new BigInteger(1, bytes)
                                    .xor(new BigInteger(1, otherBytes))
                                    .shiftRight(bytes.length * Byte.SIZE - bits)
                                    .signum()
                            == 0;
        }
    }
}
