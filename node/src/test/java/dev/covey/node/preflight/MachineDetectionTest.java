package dev.covey.node.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MachineDetectionTest {

    @ParameterizedTest
    @CsvSource({
        "web1, web1",
        "Web-1.Example.ORG, web-1",
        "localhost, node",
        "localhost.localdomain, node",
        "(none), node",
        "'', node",
        "_bob's pc_, bob-s-pc",
        "сервер, node",
        "10.0.0.5, 10-0-0-5"
    })
    void anyHostNameGivesAValidNodeName(String hostName, String nodeName) {
        assertThat(KernelHostName.nodeName(hostName + "\n")).isEqualTo(nodeName);
    }

    @Test
    void aLongHostNameIsCut() {
        assertThat(KernelHostName.nodeName("a".repeat(62) + "-b")).isEqualTo("a".repeat(62));
    }

    @Test
    void temporaryAndDeprecatedIpv6AddressesAreNotAdvertised() {
        List<String> table = List.of(
                "20010db8000000001111222233334444 02 40 00 01     eth0",
                "20010db8000000000000000000000005 02 40 00 a0     eth0",
                "20010db8000000000000000000000007 02 40 00 80     eth0");
        assertThat(AddressDetector.stableIpv6(table)).containsExactly("2001:db8::7");
    }

    @ParameterizedTest
    @CsvSource({
        "203.0.113.7, 10.0.0.7, true",
        "10.99.99.7, 192.168.0.7, true",
        "203.0.113.7, 198.51.100.7, false",
        "2001:db8::7, 10.0.0.7, false",
        "127.0.0.1, 10.0.0.7, false",
        "0.0.0.0, 10.0.0.7, false"
    })
    void onlyAPrivateAddressOfTheSameFamilyIsTranslated(String host, String own, boolean nat) {
        assertThat(AddressDetector.mayTranslate(host, own)).isEqualTo(nat);
    }
}
