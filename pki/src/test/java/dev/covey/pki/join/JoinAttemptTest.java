package dev.covey.pki.join;

import static dev.covey.pki.TestTrust.NOW;
import static dev.covey.pki.TestTrust.RANDOM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.net.CidrBlock;
import dev.covey.pki.ProblemAssertions;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JoinAttemptTest {

    private static final JoinStringStatus UNUSED = JoinStringStatus.of(List.of());

    private final JoinSecret secret = JoinSecret.generate(RANDOM);
    private final JoinStringSpec spec = JoinStringSpec.withoutApproval(
            Set.of(NodeRole.WORKER, NodeRole.MASTER), secret.hash(), NOW.plusSeconds(60), 2, "192.0.2.0/24");

    @Test
    void aMachineWithTheSecretIsAdmitted() {
        attempt(secret, "192.0.2.9", NodeRole.WORKER).check(spec, UNUSED, NOW);
        attempt(JoinSecret.parse(secret.text()), "192.0.2.9", NodeRole.WORKER, NodeRole.MASTER)
                .check(spec, JoinStringStatus.of(List.of("n1")), NOW);
    }

    @Test
    void aWrongSecretRevealsNoOtherProblem() {
        var wrong = attempt(JoinSecret.generate(RANDOM), "203.0.113.1", NodeRole.WITNESS);
        assertThat(ProblemAssertions.of(() -> wrong.check(spec, UNUSED, NOW.plusSeconds(999))))
                .isEqualTo(JoinAttempt.unknown().problem());
    }

    @Test
    void eachConditionHasItsOwnRefusal() {
        var good = attempt(secret, "192.0.2.9", NodeRole.WORKER);
        assertThat(ProblemAssertions.code(() -> good.check(spec, UNUSED, spec.expiresAt())))
                .isEqualTo("join_string_expired");
        var used = JoinStringStatus.of(List.of("n1", "n2"));
        assertThat(ProblemAssertions.code(() -> good.check(spec, used, NOW))).isEqualTo("join_string_used");
        var elsewhere = attempt(secret, "192.0.3.9", NodeRole.WORKER);
        assertThat(ProblemAssertions.code(() -> elsewhere.check(spec, UNUSED, NOW)))
                .isEqualTo("join_string_address");
        var witness = attempt(secret, "192.0.2.9", NodeRole.WITNESS);
        assertThat(ProblemAssertions.code(() -> witness.check(spec, UNUSED, NOW)))
                .isEqualTo("join_string_role");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "AAAAAAAAAAAAAAAAAAAAAAAAAA!", "AAAAAAAAAAAAAAAAAAAAAAAAAAAA"})
    void aMalformedSecretIsRefused(String text) {
        assertThat(ProblemAssertions.code(() -> JoinSecret.parse(text))).isEqualTo("bad_join_secret");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8,10.255.0.1,true",
        "10.0.0.0/8,11.0.0.1,false",
        "0.0.0.0/0,8.8.8.8,true",
        "192.0.2.1,192.0.2.1,true",
        "192.0.2.1,192.0.2.2,false",
        "192.0.2.128/25,192.0.2.127,false",
        "2001:db8::/33,2001:db8::1,true",
        "2001:db8::/33,2001:db8:8000::1,false",
        "::/0,192.0.2.1,false",
        "0.0.0.0/0,::ffff:192.0.2.1,true",
    })
    void aCidrBlockContainsOnlyItsAddresses(String range, String address, boolean inside) {
        assertThat(CidrBlock.parse(range).contains(InetAddress.ofLiteral(address)))
                .isEqualTo(inside);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10.0.0.0/33", "::/129", "10.0.0.0/", "10.0.0.0/-1", "a/8", "/8", "10/8"})
    void aMalformedCidrBlockIsRefused(String text) {
        assertThat(ProblemAssertions.code(() -> CidrBlock.parse(text))).isEqualTo("invalid");
    }

    private static JoinAttempt attempt(JoinSecret secret, String from, NodeRole... roles) {
        return new JoinAttempt(secret, InetAddress.ofLiteral(from), Set.of(roles));
    }
}
