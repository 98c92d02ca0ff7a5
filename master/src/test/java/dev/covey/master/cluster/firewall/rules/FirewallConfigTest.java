package dev.covey.master.cluster.firewall.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.ProblemException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FirewallConfigTest {
    @Test
    void aProxmoxClusterFileIsParsed() {
        FirewallConfig config = FirewallConfig.parse("""
                        [OPTIONS]
                        enable: 1
                        log_ratelimit: enable=1,burst=9,rate=2/minute
                        [RULES]
                        GROUP web
                        |IN SSH(ACCEPT) # disabled
                        IN ACCEPT -source +dc/staff -p tcp -dport 81:90,80,85 -log nolog
                        [group web] # defined after its use
                        IN\tDNS(REJECT) --source dc/office
                        [IPSET staff]
                        office
                        2001:db8::/32
                        [ALIASES]
                        office 192.0.2.0/24
                        """);

        assertThat(config.logsPerHour()).isEqualTo(120);
        assertThat(config.addresses().get("+staff")).containsExactly("192.0.2.0/24", "2001:db8::/32");
        assertThat(config.shared().rules())
                .map(rule -> "%d %s %d/%s %s"
                        .formatted(
                                rule.getLine(),
                                rule.getAction(),
                                rule.getProtocol(),
                                PortRanges.format(rule.getPortsList()),
                                rule.getSource()))
                .containsExactly("9 REJECT 17/53 office", "9 REJECT 6/53 office", "7 ACCEPT 6/80:90 +staff");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "IN",
                "FORWARD ACCEPT",
                "IN ALLOW",
                "IN Gopher(ACCEPT)",
                "IN SSH(ACCEPT) -p udp",
                "IN ACCEPT -dport 22",
                "IN ACCEPT -p tcp -dport 65536",
                "IN ACCEPT -p tcp -dport 9:1",
                "IN ACCEPT -p tcp -dport 1,",
                "IN ACCEPT -p tcp --proto udp",
                "IN ACCEPT -p 0",
                "IN ACCEPT -p tcp -icmp-type 8",
                "IN ACCEPT -source",
                "IN ACCEPT -source ,",
                "IN ACCEPT -source dc/ -p tcp",
                "IN ACCEPT -source +missing",
                "IN ACCEPT -source missing",
                "IN ACCEPT -source example.org",
                "IN ACCEPT -source 10.0.0.0/33",
                "IN ACCEPT -i x\";flush",
                "IN ACCEPT -x 1",
                "IN ACCEPT # \u001b[2J",
                "GROUP missing",
                "[VM 100]",
                "enable: yes",
                "nosmurfs: 1",
                "log_ratelimit: burst=1"
            })
    void aBadLineIsRefusedWithItsNumber(String line) {
        assertThatThrownBy(() -> FirewallConfig.parse("[RULES]\n" + line))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("Line 2: ");
    }

    @Test
    void groupsCannotMultiplyRulesWithoutBound() {
        String text = "[GROUP g]\n" + "IN DROP\n".repeat(100) + "[RULES]\n" + "GROUP g\n".repeat(100);
        assertThatThrownBy(() -> FirewallConfig.parse(text)).hasMessageContaining("2000");
    }

    @Test
    void everyMacroExpandsToItsServices() {
        FirewallMacros.all()
                .forEach((name, services) -> assertThat(FirewallRuleParser.parse("IN " + name + "(ACCEPT)"))
                        .hasSameSizeAs(services));
    }
}
