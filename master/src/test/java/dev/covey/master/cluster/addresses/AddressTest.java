package dev.covey.master.cluster.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.net.HostPort;
import dev.covey.model.net.VirtualIp;
import dev.covey.pki.join.JoinString;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class AddressTest {
    private static final String CLUSTER = "/v1/clusters/self";
    private static final String ADDRESS = CLUSTER + "/address";

    private final ApiFixture fixture = new ApiFixture();
    private final Machine machine = new Machine();
    private final TestApiClient root = start();

    private TestApiClient start() {
        fixture.host = machine;
        return fixture.start().root();
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void stableAddressesAreShownAndIncludedInJoinStrings() {
        TestApiClient.Answer set = root.put(ADDRESS + "/virtual-ip", "{\"address\":\"10.0.0.50\"}");
        assertThat(set.json().at("/address/virtualIp/address").asString()).isEqualTo("10.0.0.50");
        root.put(ADDRESS + "/balancer", "{\"address\":\"lb.example.org:443\"}");
        assertThat(root.get(CLUSTER).json().at("/address/balancer").asString()).isEqualTo("lb.example.org:443");
        String line = root.post(CLUSTER + "/join-strings", "{\"role\":\"worker\"}")
                .json()
                .path("joinString")
                .asString();
        assertThat(JoinString.parse(line).masters())
                .endsWith(new HostPort("10.0.0.50", 8443), new HostPort("lb.example.org", 443));

        assertThat(root.delete(ADDRESS + "/virtual-ip").status()).isEqualTo(204);
        assertThat(root.delete(ADDRESS + "/virtual-ip").status()).as("again").isEqualTo(204);
        assertThat(root.get(CLUSTER).json().path("address").has("virtualIp")).isFalse();
        root.delete(ADDRESS + "/balancer");
        assertThat(root.get(CLUSTER).json().has("address")).isFalse();
    }

    @Test
    void invalidOrUnsupportedAddressesAreRefused() {
        machine.able = false;
        assertThat(root.put(ADDRESS + "/virtual-ip", "{\"address\":\"10.0.0.50\"}")
                        .code())
                .isEqualTo("no_virtual_ip");
        machine.able = true;
        for (String bad : new String[] {"::1", "127.0.0.1", "224.0.0.1", "10.0.0.256", "x", ""}) {
            assertThat(root.put(ADDRESS + "/virtual-ip", "{\"address\":\"%s\"}".formatted(bad))
                            .status())
                    .as(bad)
                    .isEqualTo(400);
        }
        assertThat(root.put(ADDRESS + "/balancer", "{\"address\":\"a b\"}").status())
                .isEqualTo(400);
        assertThat(root.get(CLUSTER).json().has("address")).isFalse();
    }

    @Test
    void dnsSettingsAreValidatedAndTestedBeforeTheyAreSaved() {
        String good = """
                {"name":"covey.example.org","server":"127.0.0.1:1","keyName":"covey",
                 "secret":"c2VjcmV0"}\
                """;
        TestApiClient.Answer away = root.put(ADDRESS + "/dns-name", good);
        assertThat(away.code()).isEqualTo("dns_failed");
        assertThat(away.text()).contains("it does not answer").doesNotContain("c2VjcmV0");
        for (String bad : new String[] {
            good.replace("covey.example.org", "covey"),
            good.replace("covey.example.org", "covey..org"),
            good.replace("\"covey\"", "\"a b\""),
            good.replace("c2VjcmV0", "correct horse"),
            good.replace("127.0.0.1:1", "127.0.0.1:0")
        }) {
            assertThat(root.put(ADDRESS + "/dns-name", bad).status()).as(bad).isEqualTo(400);
        }
    }

    /** A machine that can hold any address, or none. */
    private static final class Machine implements HostAddresses {
        volatile boolean able = true;

        @Override
        public void check(VirtualIp ip) {
            if (!able) {
                HostAddresses.FIXED.check(ip);
            }
        }

        @Override
        public void hold(VirtualIp ip, Duration lifetime) {}

        @Override
        public void announce(VirtualIp ip) {}

        @Override
        public void release(VirtualIp ip) {}
    }
}
