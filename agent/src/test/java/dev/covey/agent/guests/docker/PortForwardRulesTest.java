package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The listings are those of iptables, which Docker and Podman 4 use. SharedHostTest has Podman 5 with nftables. */
final class PortForwardRulesTest {
    private static final String LISTING = """
            -P PREROUTING ACCEPT
            -A PREROUTING -m addrtype --dst-type LOCAL -j DOCKER
            -A PREROUTING -m addrtype --dst-type LOCAL -j NETAVARK-HOSTPORT-DNAT
            -A PREROUTING -p tcp -m tcp --dport 25 -j DNAT --to-destination 10.89.0.2:25
            -A DOCKER ! -i cvy-1 -p tcp -m tcp --dport 8080 -j DNAT --to-destination 172.18.0.2:80
            -A DOCKER ! -i cvy-1 -p udp -m udp --dport 53 -j DNAT --to-destination 172.18.0.2:53
            -A DOCKER ! -i cvy-1 -p sctp -m sctp --dport 54 -j DNAT --to-destination 172.18.0.2:54
            -A NETAVARK-HOSTPORT-DNAT -p tcp -m tcp --dport 90:91 -m comment --comment "dnat name: a" -j NETAVARK-DN-A
            -A NETAVARK-DN-A -p tcp -m tcp --dport 90:91 -j DNAT --to-destination 10.89.0.2:80-81/90
            -A NETAVARK-DN-A -p tcp -m tcp --dport 99 -j DNAT --to-destination 10.89.0.3:80
            """;

    private final PortForwardRules rules = PortForwardRules.ofIptables(LISTING);

    @ParameterizedTest
    @CsvSource({
        "8080, 172.18.0.2, true",
        "8080, 172.18.0.20, false",
        "91, 10.89.0.2, true",
        "92, 10.89.0.2, false",
        "99, 10.89.0.3, false"
    })
    void aPortIsForwardedOnlyIfItsPacketsReachTheRule(int port, String address, boolean forwarded) {
        assertThat(rules.forwards(port, address)).isEqualTo(forwarded);
    }

    @Test
    void rulesOfTheAdministratorAndOfOtherProtocolsAreNeverTakenForTheEngines() {
        assertThat(rules.rules().stream().flatMap(rule -> rule.forward().stream()))
                .containsExactly(
                        new PortForwardRules.Forward(8080, "172.18.0.2", 80),
                        new PortForwardRules.Forward(53, "172.18.0.2", 53),
                        new PortForwardRules.Forward(90, "10.89.0.2", 80),
                        new PortForwardRules.Forward(99, "10.89.0.3", 80));
    }
}
