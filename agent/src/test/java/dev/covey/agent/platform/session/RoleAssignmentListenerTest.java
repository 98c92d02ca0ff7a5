package dev.covey.agent.platform.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.MastersList;
import dev.covey.wire.RefusalCodes;
import dev.covey.wire.v1.EpochMark;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromAgent.MessageCase;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.HeartbeatSeen;
import dev.covey.wire.v1.HeldCertificates;
import dev.covey.wire.v1.Refused;
import dev.covey.wire.v1.Renewed;
import dev.covey.wire.v1.Trust;
import dev.covey.wire.v1.Welcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RoleAssignmentListenerTest {

    @TempDir
    Path directory;

    private final FakeClock clock = new FakeClock();
    private final FakeMasters masters = new FakeMasters();
    private final FakeCertificates certificates = new FakeCertificates();
    private final List<String> roleAssignments = new ArrayList<>();

    private MasterConnector session() {
        Path file = directory.resolve("masters.json");
        SecretFile.write(file, MastersList.text(FakeMasters.list(1, "m1")));
        MasterSessionHandler.AgentInfo info = FakeMasters.agent(clock);
        MasterSessionHandler.Dependencies dependencies = new MasterSessionHandler.Dependencies(
                info,
                new DesiredState(),
                new StatusReporter(),
                new FakeUsageOutbox(),
                certificates,
                (master, member) -> roleAssignments.add(master + "/" + member),
                NodeRequestListener.NONE,
                new ClusterTimeEstimate(clock),
                () -> LeaseRenewal.NONE,
                Optional.empty());
        MasterAddressBook book = new MasterAddressBook(file, certificates, Optional.empty());
        return new MasterConnector(masters, book, dependencies, (_, _) -> {});
    }

    private void pass(MasterConnector connector, Duration time) {
        long end = clock.nanos() + time.toNanos();
        while (connector.step(clock.nanos()).isZero() || clock.nanos() < end) {
            clock.advance(Duration.ofMillis(5));
        }
    }

    private static void welcome(FakeMasters.Caller caller, FromAgent message) {
        switch (message.getMessageCase()) {
            case REGISTER -> {
                EpochMark epoch =
                        EpochMark.newBuilder().setIncarnation(1).setTerm(1).build();
                caller.say(FromMaster.newBuilder()
                        .setWelcome(Welcome.newBuilder().setEpoch(epoch).setHeartbeatMillis(1000)));
            }
            case HEARTBEAT -> caller.say(FromMaster.newBuilder().setHeartbeat(HeartbeatSeen.getDefaultInstance()));
            default -> {}
        }
    }

    private static FromMaster.Builder toBeAMaster() {
        return FromMaster.newBuilder()
                .setRoles(dev.covey.wire.v1.RoleAssignment.newBuilder().setMaster(true));
    }

    @Test
    void aFutureMasterRequestsTheMasterKeysUntilItHasThem() {
        masters.script("m1", RoleAssignmentListenerTest::welcome);
        MasterConnector connector = session();
        pass(connector, Duration.ofSeconds(1));
        FakeMasters.Caller m1 = masters.caller("m1");
        m1.say(toBeAMaster());
        certificates.keysDue = true;
        pass(connector, Duration.ofSeconds(70));
        assertThat(roleAssignments).containsExactly("true/false");
        assertThat(m1.heard(MessageCase.RENEWAL))
                .extracting(m -> m.getRenewal().getMasterKeys())
                .containsExactly(true, true);

        Renewed.Builder keys = Renewed.newBuilder()
                .addChain(ByteString.copyFromUtf8("new"))
                .setMasterKeys(ByteString.copyFromUtf8("keys"));
        m1.say(FromMaster.newBuilder().setRenewed(keys));
        pass(connector, Duration.ofMinutes(2));
        assertThat(certificates.keys).contains("keys");
        assertThat(m1.heard(MessageCase.RENEWAL)).hasSize(2);
    }

    @Test
    void aKeyReplacementRenewsTheCertificateAtOnceAndIsReported() {
        masters.script("m1", RoleAssignmentListenerTest::welcome);
        MasterConnector connector = session();
        pass(connector, Duration.ofSeconds(1));
        FakeMasters.Caller m1 = masters.caller("m1");
        for (String key : List.of("one", "two")) {
            m1.say(FromMaster.newBuilder().setTrust(Trust.newBuilder().setReplaceKey(key)));
            pass(connector, Duration.ofSeconds(1));
            Renewed.Builder renewed = Renewed.newBuilder().addChain(ByteString.copyFromUtf8(key));
            m1.say(FromMaster.newBuilder().setRenewed(renewed));
            certificates.held = HeldCertificates.newBuilder().addTrusted(key).build();
            pass(connector, Duration.ofSeconds(1));
        }
        assertThat(m1.heard(MessageCase.RENEWAL)).hasSize(2);
        assertThat(m1.heard(MessageCase.HELD))
                .extracting(m -> m.getHeld().getTrusted(0))
                .containsExactly("one", "two");
    }

    @Test
    void aRoleAssignmentBeforeTheWelcomeIsNotApplied() {
        masters.script("m1", (caller, _) -> caller.say(toBeAMaster()));
        pass(session(), Duration.ofSeconds(1));
        assertThat(roleAssignments).isEmpty();
    }

    @Test
    void aNodeRefusedAsADuplicateKeepsTheReasonAndDoesNotReconnect() {
        Refused.Builder refused =
                Refused.newBuilder().setCode(RefusalCodes.DUPLICATE_NODE).setMessage("A copy.");
        masters.script("m1", (caller, _) -> caller.say(FromMaster.newBuilder().setRefused(refused)));
        MasterConnector connector = session();
        pass(connector, Duration.ofMinutes(10));
        assertThat(connector.duplicate()).contains("A copy.");
        assertThat(masters.dialled).hasSize(1);
    }
}
