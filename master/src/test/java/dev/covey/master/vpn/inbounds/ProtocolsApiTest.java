package dev.covey.master.vpn.inbounds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.subscription.SubscriptionFixture;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.InboundTls;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.ca.PlaceholderCertificate;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the API accepts as a way in, and what it keeps from the core. */
@Timeout(60)
final class ProtocolsApiTest {

    private static final String SELF = "/v1/clusters/self/";
    private static final String SITE = "'masquerade': 'www.example.org'";
    private static final String TLS = "'serverNames': ['vpn.example.org']";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @BeforeEach
    void seed() {
        new ResourceSeeder(fixture.store).node("edge", NodeRole.WORKER).node("exit", NodeRole.WORKER);
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void whatWouldBreakTheCoreIsRefused() {
        Map.of(
                        "'protocol': 'hysteria'",
                        "protocol",
                        "'transport': 'ws', 'security': 'reality', " + SITE,
                        "security",
                        "'security': 'none'",
                        "security",
                        "'protocol': 'trojan'",
                        "serverNames",
                        "'protocol': 'shadowsocks', 'cipher': '2022-blake3-chacha20-poly1305'",
                        "cipher",
                        "'protocol': 'shadowsocks', 'serverKey': 'c2hvcnQ='",
                        "serverKey",
                        "'transport': 'ws', 'path': '/a?ed=1', " + TLS,
                        "path",
                        "'shortIds': ['abc'], " + SITE,
                        "shortIds",
                        "'advertise': ['relay.example.org?sni=other.org'], " + SITE,
                        "advertise",
                        certificate("other.org") + ", " + TLS,
                        "certificate")
                .forEach((fields, field) -> assertThat(
                                create("bad", fields).json().path("field").asString(""))
                        .as(fields)
                        .isEqualTo(field));
    }

    @Test
    void optionsThatWouldBreakAnAppAreRefused() {
        assertThat("""
                fingerprint  'fingerprint': 'netscape'
                fingerprint  'fingerprint': 'android'
                fingerprint  'advertise': ['a.org?fingerprint=360']
                alpn         'alpn': ['h2']
                multiplex    'multiplex': 8
                fragment     'fragment': '0-10,5'
                fragment     'fragment': '1,100'
                xhttpMode    'xhttpMode': 'packet-up'
                xhttpMode    'transport': 'xhttp', 'xhttpExtra': ['uplinkHTTPMethod=GET']
                xhttpPadding 'transport': 'xhttp', 'xhttpPadding': '900-100'
                xhttpExtra   'transport': 'xhttp', 'xhttpExtra': ['headers.Host=a.org']
                xhttpExtra   'transport': 'xhttp', 'xhttpExtra': ['seqPlacement=moon']
                xhttpExtra   'transport': 'xhttp', 'xhttpExtra': ['xmux.maxConnections=2'], 'multiplex': 4
                displayName  'displayName': '{PASSWORD}'
                advertise    'advertise': ['a.org?displayName=100%']
                """.lines().map(line -> line.split(" +", 2)))
                .allSatisfy(row -> assertThat(create("bad", row[1] + ", " + SITE)
                                .json()
                                .path("field")
                                .asString(""))
                        .isEqualTo(row[0]));
        String tls = "'transport': 'xhttp', 'security': 'tls', 'serverNames': ['a.example.org'], ";
        assertThat(create("bad", tls + "'fingerprint': 'randomized'").text()).contains("Use random.");
        assertThat(create("bad", tls + "'alpn': ['http/1.1']").text()).contains("must include h2");
    }

    @Test
    void inboundsOnOnePortShareTheirKeysAndNeverShowThem() {
        RealityKeys keys = RealityKeys.generate(IdGenerator.secure()::secret);
        String given = "'privateKey': '%s', 'shortIds': ['', 'ab']".formatted(keys.privateKey());
        assertThat(create("first", given + ", " + SITE).text())
                .contains(keys.publicKey())
                .doesNotContain(keys.privateKey());
        assertThat(Json.text(spec("first").settings())).doesNotContain(keys.privateKey());
        InboundSpec before = spec("first");
        patch("first", given);
        assertThat(spec("first")).isEqualTo(before);
        assertThat(create("second", "'transport': 'xhttp', " + SITE).text()).contains(keys.publicKey());
        assertThat(create("third", "'transport': 'grpc', " + SITE).code()).isEqualTo("port_taken");
        assertThat(create("third", "'protocol': 'shadowsocks'").code()).isEqualTo("port_taken");

        assertThat(create("quic", "'protocol': 'hysteria2', " + TLS).status()).isEqualTo(201);
        assertThat(create("third", "'protocol': 'hysteria2', 'serverNames': ['b.org']")
                        .code())
                .isEqualTo("port_taken");
        create("trojan", "'protocol': 'trojan', " + TLS);
        create("cdn", "'transport': 'ws', " + TLS);
        assertThat(state("trojan", Duration.ZERO)).isEqualTo(InboundStatus.State.PENDING);
        assertThat(patch("cdn", certificate("vpn.example.org")).text())
                .contains("certificateExpiresAt")
                .doesNotContain("BEGIN");
        assertThat(state("trojan", Duration.ZERO)).isEqualTo(InboundStatus.State.ACTIVE);
        assertThat(state("trojan", Duration.ofDays(31))).isEqualTo(InboundStatus.State.FAILED);
    }

    @Test
    void aFallbackIsAddedOnceToEachInboundAndLeavesWhereThatDoes() {
        post("routes", "'name': 'eu'");
        assertThat(post("routes/eu:add-fallback", "").code()).isEqualTo("route_empty");
        create("a", "'route': 'eu', 'hops': ['exit'], " + SITE);
        post("inbounds", "'name': 'b', 'node': 'exit', 'route': 'eu', " + SITE);
        for (String fields :
                List.of("", "", "'protocol': 'shadowsocks'", "'transport': 'ws', 'serverName': '{node}.example.org'")) {
            var answer = post("routes/eu:add-fallback", fields);
            assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        }
        assertThat(new Resources(fixture.store.view()).list(VpnKinds.INBOUND)).hasSize(8);
        assertThat(spec("a (grpc)").port()).isNotEqualTo(443);
        assertThat(spec("a (grpc)").settings().connection().fingerprint()).isEqualTo("firefox");
        assertThat(spec("a (ws)").port()).isEqualTo(443);
        post("routes/eu:add-fallback", "'transport': 'xhttp', 'masquerade': 'other.example.org'");
        assertThat(spec("a (xhttp)").settings().acceptedNames()).containsExactly("other.example.org");
        assertThat(spec("a (shadowsocks)").port()).isNotEqualTo(443);
        assertThat(spec("a (shadowsocks)").hops()).hasSize(1);
        assertThat(spec("b (ws)").settings().tls().serverNames()).containsExactly("exit.example.org");
    }

    @Test
    void aUserGetsEachProtocolOfARouteAtItsAdvertisedAddress() {
        SubscriptionFixture cluster = new SubscriptionFixture().worker("w").user(1);
        cluster.seed.route("eu");
        cluster.inbound("a", "Spare", "w", "eu").inbound("b", "Usual", "w", "eu");
        Map<String, Object> cdn = Map.of(
                "fallback",
                true,
                "transport",
                "ws",
                "security",
                "none",
                "path",
                "/p",
                "masquerade",
                "",
                "advertise",
                List.of("192.0.2.7:2053?sni=cdn.org&security=tls"));
        cluster.seed.change(
                VpnKinds.INBOUND, "a", spec -> spec.withSettings(ResourceSeeder.changed(spec.settings(), cdn)));
        assertThat(cluster.links(1))
                .hasSize(2)
                .last()
                .asString()
                .endsWith(
                        "@192.0.2.7:2053?encryption=none&security=tls&sni=cdn.org&fp=chrome&alpn=http%2F1.1&type=ws&path=%2Fp&host=cdn.org#Spare");
        assertThat(SubscriptionFixture.text(cluster.get(1, "mihomo"))).contains("eu (auto)", "[\"Usual\",\"Spare\"]");
        cluster.inbound("b", InboundStatus.State.DISABLED);
        assertThat(cluster.links(1)).singleElement().asString().endsWith("#Spare");
    }

    @Test
    void aSelfSignedCertificateIsPinnedThroughARelayButNotThroughACdn() {
        var settings = ResourceSeeder.changed(
                InboundSettings.of("n", "", 443, "a.org"),
                Map.of(
                        "transport",
                        "ws",
                        "path",
                        "/p",
                        "security",
                        "tls",
                        "masquerade",
                        "",
                        "serverNames",
                        List.of("a.org"),
                        "selfSigned",
                        true,
                        "advertise",
                        List.of("relay.org", "cdn.org?security=tls")));
        var certificate = new StoredCertificate("own", ResourceSeeder.sealed("key"));
        new ResourceSeeder(fixture.store).inbound("i", "n", "");
        InboundSpec inbound = new Resources(fixture.store.view())
                .require(VpnKinds.INBOUND, "i")
                .spec()
                .withSettings(settings)
                .withTls(new InboundTls(Optional.empty(), Optional.of(certificate), true, "", ""));
        assertThat(InboundEndpoint.offered("192.0.2.1", inbound))
                .extracting(InboundEndpoint::pinnedCertificate)
                .containsExactly("own", "");
    }

    @Test
    void aRowThatNamesNoProtocolIsVlessWithReality() {
        String row =
                "{'settings': {'node': 'n', 'port': 443, %s}, 'protocol': 'vlessReality', 'privateKey': {'box': ''}, 'publicKey': '%s', 'shortIds': ['ab']}"
                        .formatted(SITE, "k".repeat(43));
        InboundSettings settings =
                Json.read(Json.utf8(row.replace('\'', '"')), InboundSpec.class).settings();
        assertThat(settings.stack()).isEqualTo(ProtocolStack.DEFAULT);
        assertThat(settings.enabled()).isTrue();
    }

    private InboundStatus.State state(String name, Duration later) {
        return InboundCertificates.apply(
                        new InboundStatus(InboundStatus.State.ACTIVE, "", 1),
                        spec(name),
                        fixture.time.instant().plus(later))
                .state();
    }

    private String certificate(String name) {
        P256Key key = P256Key.generate();
        String chain = PemCodec.text(
                List.of(PlaceholderCertificate.of(key, name, fixture.time.instant(), Duration.ofDays(30))));
        return "'certificate': %s, 'key': %s".formatted(Json.text(chain), Json.text(key.pem()));
    }

    private InboundSpec spec(String name) {
        return new Resources(fixture.store.view()).find(VpnKinds.INBOUND, name).spec();
    }

    private TestApiClient.Answer create(String name, String fields) {
        return post("inbounds", "'name': '%s', 'node': 'edge', 'port': 443, %s".formatted(name, fields));
    }

    private TestApiClient.Answer patch(String name, String fields) {
        return root.patch(SELF + "inbounds/" + name, "{" + fields.replace('\'', '"') + "}");
    }

    private TestApiClient.Answer post(String path, String fields) {
        return root.post(SELF + path, "{" + fields.replace('\'', '"') + "}");
    }
}
