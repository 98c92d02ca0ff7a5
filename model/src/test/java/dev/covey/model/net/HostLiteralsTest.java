package dev.covey.model.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostLiteralsTest {

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 10.0.0.1",
        "2001:DB8:0:0:0:0:0:1, 2001:db8::1",
        "2001:db8:0:1:1:1:1:1, 2001:db8:0:1:1:1:1:1",
        "2001:0:0:1:0:0:0:1, 2001:0:0:1::1",
        "2001:db8:0:0:1:0:0:1, 2001:db8::1:0:0:1",
        "2001:db8:10:0:0:0:0:0, 2001:db8:10::",
        "0:0:0:0:0:0:0:1, ::1",
        "0:0:0:0:0:0:0:0, ::",
        "fe80::1%1, fe80::1"
    })
    void anAddressIsWrittenAsRfc5952Says(String given, String written) {
        assertThat(HostLiterals.text(InetAddress.ofLiteral(given))).isEqualTo(written);
    }

    @Test
    void privateAddressesAreRecognized() {
        assertThat(List.of("10.1.1.1", "192.168.0.1", "100.64.0.1", "fd00::1")).allMatch(HostLiterals::isPrivate);
        assertThat(List.of("203.0.113.1", "2001:db8::1", "vpn.example.org", "127.0.0.1", "10"))
                .noneMatch(HostLiterals::isPrivate);
    }

    @Test
    void twoNotationsAreTheSameAddress() {
        assertThat(HostLiterals.same("2001:db8::1", "2001:DB8:0:0:0:0:0:1")).isTrue();
        assertThat(HostLiterals.same("10.1.2.3", "010.1.2.3")).isTrue();
        assertThat(HostLiterals.same("10.1.2.3", "10.1.002.3")).isTrue();
        assertThat(HostLiterals.same("10.1.2.3", "::ffff:10.1.2.3")).isTrue();
        assertThat(HostLiterals.same("a.example", "b.example")).isFalse();
    }

    @Test
    void onlyBareLiteralsAreAddresses() {
        assertThat(List.of("10.0.0.1", "255.255.255.255", "::1", "2001:db8::1", "::ffff:1.2.3.4"))
                .allMatch(HostLiterals::isAddress);
        assertThat(List.of("", "1", "10.1", "256.0.0.1", "a.b", "localhost", "fe80::1%eth0", ":::", "cafe", "[::1]"))
                .noneMatch(HostLiterals::isAddress);
    }

    @Test
    void aCanonicalIpv4AddressHasNoLeadingZeros() {
        assertThat(HostLiterals.isCanonicalIpv4("10.0.0.1")).isTrue();
        assertThat(List.of("010.0.0.1", "10.0.0.01", "::ffff:10.0.0.1", "::1", "10.1"))
                .noneMatch(HostLiterals::isCanonicalIpv4);
    }
}
