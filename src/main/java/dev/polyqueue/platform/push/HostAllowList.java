package dev.polyqueue.platform.push;

import dev.polyqueue.platform.http.IpNetwork;
import dev.polyqueue.platform.settings.InvalidSettingException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The allow-list of hosts that messages may be posted to. A host is matched by name first, then by address.
 *
 * @param privateNetworks whether this machine, the host of its container and private networks are allowed without
 *     being listed
 */
record HostAllowList(List<String> names, List<IpNetwork> networks, boolean privateNetworks) {

    private static final String ANY_HOST = "*";
    private static final String SUBDOMAINS = "*.";
    private static final Pattern LOOKS_LIKE_ADDRESS =
            Pattern.compile("([0-9]+(\\.[0-9]+){3}|\\[?[0-9a-f.]*:[0-9a-f:.]*\\]?)(/[0-9]{1,3})?");

    /** The names of a container's host. Under Podman and OrbStack, their addresses are not private. */
    private static final Set<String> CONTAINER_HOSTS = Set.of("host.docker.internal", "host.containers.internal");

    /** The only link-local address that is known to be a container's host. Most metadata services have one too. */
    private static final IpNetwork PODMAN_HOST = IpNetwork.parse("169.254.1.2");

    /** The metadata services whose addresses are not link-local. */
    private static final List<IpNetwork> METADATA_SERVICES = Stream.of(
                    "fd00:ec2::/32", // AWS
                    "fd20:ce::254", // Google Cloud
                    "fd00:c1::a9fe:a9fe", // OCI
                    "192.0.0.192", // Oracle's older cloud
                    "100.100.100.200", // Alibaba Cloud
                    "168.63.129.16") // Azure
            .map(IpNetwork::parse)
            .toList();

    /** @throws InvalidSettingException if an entry is neither a host name nor a network */
    static HostAllowList of(List<String> hosts, boolean privateNetworks) {
        List<String> names = new ArrayList<>();
        List<IpNetwork> networks = new ArrayList<>();
        for (String host : hosts) {
            String entry = host.strip().toLowerCase(Locale.ROOT);
            if (LOOKS_LIKE_ADDRESS.matcher(entry).matches()) {
                networks.add(network(entry));
            } else if (entry.equals(ANY_HOST) || entry.matches("(\\*\\.)?[a-z0-9_-]+(\\.[a-z0-9_-]+)*\\.?")) {
                names.add(entry);
            } else {
                throw new InvalidSettingException(
                        "polyqueue.push.hosts must contain host names, addresses or networks such as 10.0.0.0/8, but contains \""
                                + host + "\"");
            }
        }
        return new HostAllowList(names, networks, privateNetworks);
    }

    private static IpNetwork network(String entry) {
        try {
            return IpNetwork.parse(entry);
        } catch (IllegalArgumentException invalid) {
            throw new InvalidSettingException(
                    "polyqueue.push.hosts contains an invalid address or network: \"" + entry + "\"", invalid);
        }
    }

    /**
     * Whether messages may be posted to a host.
     *
     * @param host the endpoint's host name or address
     * @param address the address that the host currently resolves to
     */
    boolean allows(String host, InetAddress address) {
        return allowsByName(host)
                || privateNetworks && isNearby(host, address) && !mayBeMetadataService(address)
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

    private static boolean isNearby(String host, InetAddress address) {
        return address.isLoopbackAddress()
                || isPrivate(address)
                || CONTAINER_HOSTS.contains(host.toLowerCase(Locale.ROOT));
    }

    private static boolean mayBeMetadataService(InetAddress address) {
        return address.isLinkLocalAddress()
                ? !PODMAN_HOST.contains(address)
                : METADATA_SERVICES.stream().anyMatch(network -> network.contains(address));
    }

    /** Private IPv4 addresses (RFC 1918) and unique local IPv6 addresses (RFC 4193). */
    private static boolean isPrivate(InetAddress address) {
        return address instanceof Inet6Address
                ? (address.getAddress()[0] & 0xfe) == 0xfc
                : address.isSiteLocalAddress();
    }
}
