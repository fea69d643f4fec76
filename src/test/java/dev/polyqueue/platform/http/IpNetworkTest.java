package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpNetworkTest {

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.255.0.1, true",
        "10.0.0.0/8, ::ffff:10.0.0.1, true",
        "10.9.9.9/8, 10.0.0.1, true",
        "10.0.0.0/9, 10.128.0.1, false",
        "fe80::/10, fe80:0:0:0:0:0:0:1%1, true",
        "[2001:DB8::]/32, 2001:db8::1, true",
        // The leading bytes are the same, but the address family is not
        "32.1.0.0/16, 2001:db8::1, false",
        "2001:db8::/32, 32.1.13.184, false",
        "2001:db8::/64, 32.1.13.184, false",
        "::/0, 10.0.0.1, false",
        "127.0.0.0/8, localhost, false",
        "0.0.0.0/0, 300.1.1.1, false",
        "::/0, 1:2, false"
    })
    void aNetworkContainsOnlyItsAddresses(String network, String address, boolean expected) {
        assertThat(IpNetwork.parse(network).contains(address)).isEqualTo(expected);
    }

    /** A failed lookup would be the exception's cause. */
    @ParameterizedTest
    @ValueSource(strings = {"300.1.1.1", "1.1.1.256/8", "999.1", "localhost", "a.b:1", "10.0.0.0/-1", "10.0.0.0/", ""})
    void otherTextIsRefusedWithoutADnsLookup(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> IpNetwork.parse(text))
                .withNoCause();
    }
}
