package dev.polyqueue.platform.http;

import java.net.InetAddress;
import java.util.regex.Pattern;
import org.springframework.security.util.matcher.InetAddressMatcher;
import org.springframework.security.util.matcher.InetAddressMatchers;
import org.springframework.util.Assert;

/**
 * An IP network or a single address. Spring Security does the matching, but gets only address literals: it would look
 * up a text such as {@code 300.1.1.1} in DNS.
 */
public final class IpNetwork {

    private static final String OCTET = "(25[0-5]|2[0-4]\\d|[01]?\\d?\\d)";
    private static final String IPV4 = OCTET + "(\\." + OCTET + "){0,3}";
    private static final String IPV6 = "\\[?\\p{XDigit}*:[\\p{XDigit}:.]*(%[\\w.-]+)?\\]?";
    private static final Pattern ADDRESS = Pattern.compile(IPV4 + "|" + IPV6);
    private static final Pattern NETWORK = Pattern.compile("(" + ADDRESS + ")(/\\d{1,3})?");

    private final InetAddressMatcher matcher;

    private IpNetwork(InetAddressMatcher matcher) {
        this.matcher = matcher;
    }

    /**
     * @param text an address, or a network in CIDR notation such as {@code 10.0.0.0/8}
     * @throws IllegalArgumentException if it is neither
     */
    public static IpNetwork parse(String text) {
        Assert.isTrue(NETWORK.matcher(text).matches(), "Not an IP address or network");
        return new IpNetwork(InetAddressMatchers.fromIpAddress(text));
    }

    public boolean contains(InetAddress address) {
        return matcher.matches(address);
    }

    /** False if the text is not an IP address. */
    public boolean contains(String address) {
        try {
            return ADDRESS.matcher(address).matches() && matcher.matches(address);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
