package dev.covey.agent.guests.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules on the left are what {@code iptables -S} prints after ufw 0.36 has added them. */
final class UfwRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            -p tcp -m tcp --dport 8080 -j ACCEPT | -p tcp DNAT --ctorigdstport 8080 -j ACCEPT
            -p udp -m udp --dport 8080 -j ACCEPT | -p udp DNAT --ctorigdstport 8080 -j ACCEPT
            -p esp -j ACCEPT |
            -s 10.0.0.0/8 -j ACCEPT | -s 10.0.0.0/8 -p tcp DNAT -j ACCEPT;-s 10.0.0.0/8 -p udp DNAT -j ACCEPT
            -i eth1 -j DROP | -i eth1 -p tcp DNAT -j DROP;-i eth1 -p udp DNAT -j DROP
            -d 1.2.3.4/32 -p tcp -m tcp --dport 80 -j DROP \
                | -p tcp DNAT --ctorigdst 1.2.3.4/32 --ctorigdstport 80 -j DROP
            -p tcp -m tcp --dport 80 -j REJECT --reject-with tcp-reset | -p tcp DNAT --ctorigdstport 80 -j REJECT
            -p tcp -m tcp --sport 9 --dport 80 -j ACCEPT \
                | -p tcp -m multiport --sports 9 DNAT --ctorigdstport 80 -j ACCEPT
            -p tcp -m multiport --dports 80,90:99 -m comment --comment "\\'dapp_Web\\'" -j ACCEPT \
                | -p tcp DNAT --ctorigdstport 80 -j ACCEPT;-p tcp DNAT --ctorigdstport 90:99 -j ACCEPT
            -p tcp -m tcp --dport 22 -m conntrack --ctstate NEW -m recent --update --seconds 30 -j ufw-user-limit |
            -p tcp -m tcp --dport 22 -j ufw-user-limit-accept | -p tcp DNAT --ctorigdstport 22 -j ACCEPT
            -p tcp -m tcp --dport 22 -j ufw-user-logging-input |
            """)
    void aRuleMatchesThePortThatTheClientAskedFor(String rule, @Nullable String expected) {
        List<String> translated =
                UfwRules.forPublishedPorts(List.of("-A ufw-user-input " + rule, "-A INPUT -j ACCEPT"));

        assertThat(String.join(";", translated).replace("-m conntrack --ctstate ", ""))
                .isEqualTo(Objects.requireNonNullElse(expected, ""));
    }
}
