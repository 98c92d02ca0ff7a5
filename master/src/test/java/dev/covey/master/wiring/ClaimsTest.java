package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.claims.HostUsage;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator cannot take from Covey, from other programs or from the machine's networks. */
@Timeout(120)
final class ClaimsTest {

    private static final String VM = "POST instances {'name': 'vm', 'image': 'debian', 'flavor': 'small'}";
    private static final String INBOUND =
            "POST inbounds {'name': 'in', 'node': 'master-1', 'masquerade': 'www.example.org', ";

    private final ClaimCluster cluster;
    private final TestApiClient operator;
    private final TestApiClient admin;

    ClaimsTest(@TempDir Path directory) throws IOException {
        cluster = new ClaimCluster(directory);
        operator = cluster.as("operator");
        admin = cluster.as("admin");
        cluster.report(new HostUsage(
                List.of(new HostUsage.Listener(22, "sshd")), List.of("10.20.0.0/24"), List.of("10.30.0.53"), Map.of()));
        cluster.local.seed.status(
                GuestKinds.INSTANCE,
                cluster.write(VM),
                new InstanceStatus(InstanceStatus.State.RUNNING, ApiFixture.NODE, ""));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static String publish(int... ports) {
        return IntStream.of(ports)
                .mapToObj("{'outside': %d, 'inside': 80}"::formatted)
                .collect(Collectors.joining(", ", "PATCH instances/vm {'ports': [", "]}"));
    }

    private void assertRefused(TestApiClient client, String request, String words) {
        Map<String, Long> before = cluster.local.fixture.rowRevisions();
        TestApiClient.Answer answer = client.send(request);
        assertThat(answer.text()).as(request).contains(words);
        assertThat(answer.status()).isIn(403, 409);
        assertThat(cluster.local.fixture.rowRevisions()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "22, the program 'sshd'",
                "2053, subscriptions",
                "8441, Covey's",
                "8442, Covey's",
                "8443, Covey's HTTPS port"
            })
    void nobodyGetsAPortOfCoveysOrOfAnotherProgram(int port, String owner) {
        cluster.write(
                "PATCH /v1/clusters/self {'subscriptionUrls': ['https://s.example.org:2053/s'], 'subscriptionPort': 2053}");
        cluster.addVpnWorker("entry");
        for (String request : List.of(
                publish(port),
                INBOUND + "'port': %d}".formatted(port),
                INBOUND.replace("master-1", "entry") + "'hops': ['master-1'], 'hopPort': %d}".formatted(port),
                "POST /v1/clusters {'name': 'api', 'image': 'web', 'flavor': 'small', 'port': %d}".formatted(port))) {
            assertRefused(request.contains("inbounds") ? admin : operator, request, "is in use by " + owner);
        }
    }

    @Test
    void anOldConflictNeitherExcusesANewOneNorBlocksOtherChanges() {
        cluster.write(publish(7000));
        cluster.report(new HostUsage(List.of(new HostUsage.Listener(7000, "nginx")), List.of(), List.of(), Map.of()));

        assertRefused(operator, publish(7000, 8443), "Covey's HTTPS port");
        cluster.write(publish(7000, 7001));
        cluster.write("PATCH instances/vm {'running': false}");
    }

    @Test
    void aPortThatAnInstanceKeepsUntilItRestartsIsStillItsOwn() {
        String id = cluster.write(publish(7001));
        cluster.report(new HostUsage(List.of(), List.of(), List.of(), Map.of(7000, id)));

        assertRefused(admin, INBOUND + "'port': 7000}", "the last start of instance 'vm'");
        cluster.write(publish(7000));
    }

    @Test
    void aStoppedInstanceCannotStartOnAPortThatWasTakenMeanwhile() {
        cluster.write(publish(7000));
        cluster.write("PATCH instances/vm {'running': false}");
        cluster.report(new HostUsage(List.of(new HostUsage.Listener(7000, "nginx")), List.of(), List.of(), Map.of()));

        assertRefused(operator, "PATCH instances/vm {'running': true}", "'nginx'");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "10.20.0.0/24, a network of node 'master-1'",
                "10.20.0.0/16, a network of node 'master-1'",
                "10.30.0.0/24, a gateway or name server of node 'master-1'"
            })
    void notEvenAnAdministratorsNetworkOverlapsWhatAMachineNeeds(String range, String owner) {
        assertRefused(admin, "POST networks {'name': 'lan', 'range': '%s'}".formatted(range), owner);
    }

    @Test
    void anAdministratorDecidesWhichAddressesOperatorsMayUse() {
        String floating =
                "POST /v1/clusters {'name': 'api', 'image': 'web', 'flavor': 'small', 'port': 81, 'floatingAddress': '%s'}";
        String network = "POST networks {'name': 'lan', 'range': '192.168.7.0/24'}";
        assertRefused(operator, floating.formatted("10.20.0.9"), "--operator-addresses");
        assertRefused(operator, network, "--operator-addresses");
        String allow =
                "PATCH /v1/clusters/self {'operatorAddresses': ['10.20.0.8/30', '10.30.0.53', '192.168.0.0/16']}";
        assertThat(operator.send(allow).status()).isEqualTo(403);

        cluster.write(allow);

        assertRefused(operator, floating.formatted("10.20.0.12"), "--operator-addresses");
        assertRefused(operator, floating.formatted("10.30.0.53"), "name server");
        for (String request : List.of(floating.formatted("10.20.0.9"), network, "POST networks {'name': 'any'}")) {
            assertThat(operator.send(request).status()).as(request).isLessThan(300);
        }
    }

    @Test
    void aDomainCannotCoverTheHostOfUsersLinks() {
        cluster.write("POST panels {'name': 'old', 'software': 'xui', 'urls': ['https://vpn.example.org/sub']}");
        cluster.write(
                "POST /v1/clusters {'name': 'tls', 'image': 'web', 'flavor': 'small', 'protocol': 'tcp', 'port': 81, 'tlsPort': 443}");
        for (String name : List.of("VPN.example.org", "vpn.example.org/sub", "*.example.org")) {
            String request = "POST domains {'name': '%s', %s}"
                    .formatted(
                            name,
                            name.startsWith("*")
                                    ? "'cluster': 'tls', 'passthrough': true"
                                    : "'cluster': 'shop', 'agree': true");
            assertRefused(operator, request, "panel 'old'");
        }
        cluster.write("PATCH /v1/clusters/self {'subscriptionUrls': ['https://news.example.net/feed']}");
        String wildcard = "POST domains {'name': '*.example.net', 'cluster': 'tls', 'passthrough': true}";
        assertRefused(operator, wildcard, "subscriptions");
        cluster.write(wildcard);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'masquerade': 'a.example', 'localPort': 8443",
                "'masquerade': '203.0.113.7:8443'",
                "'masquerade': 'localhost:8441'"
            })
    void anInboundPassesNoStrangersOnToCoveysOwnPorts(String site) {
        assertRefused(
                admin,
                "POST inbounds {'name': 'in', 'node': 'master-1', 'port': 7000, %s}".formatted(site),
                "Strangers would reach it");
    }

    @Test
    void onlyAnAdministratorChoosesWhatListensOnTheLocalPortOfAMasqueradeSite() {
        cluster.write(INBOUND + "'port': 7000, 'localPort': 7001}");

        assertRefused(operator, publish(7001), "the masquerade site of inbound 'in'");
        assertRefused(
                operator,
                "POST /v1/clusters {'name': 'api', 'image': 'web', 'flavor': 'small', 'port': 7001}",
                "masquerade");
        assertThat(admin.send(publish(7001)).status()).isEqualTo(200);
        assertThat(operator.send("PATCH instances/vm {'running': false}").status())
                .isEqualTo(200);
        assertThat(operator.send("PATCH instances/vm {'running': true}").status())
                .isEqualTo(200);
    }

    @Test
    void aNodeShowsItsClaims() {
        cluster.write(publish(7000));
        cluster.write("POST networks {'name': 'back'}");
        cluster.write("POST domains {'name': 'shop.example.org', 'cluster': 'shop', 'agree': true}");

        assertThat(cluster.local.covey("node", "show", "master-1").succeeded())
                .containsPattern("22 .*the program 'sshd'")
                .containsPattern("7000 .*instance 'vm'")
                .containsPattern("8443 .*Covey's HTTPS port")
                .contains("10.20.0.0/24", "network 'back'", "domain 'shop.example.org'");
    }
}
