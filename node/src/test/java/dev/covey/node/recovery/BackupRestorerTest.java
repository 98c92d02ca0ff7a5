package dev.covey.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.cluster.backups.BackupArchive;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.model.Epoch;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.MasterKeyFiles;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.passphrase.PassphraseCipher;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.keyspace.SnapshotCodec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.StoreIncarnation;
import dev.covey.store.OfflineStore;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An empty machine takes the place of the master {@code m3}, which wrote the backup. */
@Tag("integration")
class BackupRestorerTest {

    private static final IdGenerator IDS = IdGenerator.secure();
    private static final NodePlan PLAN = new NodePlan(
            "new-machine",
            "",
            List.of(new NodeLink(0, "10.0.0.9", 0)),
            "203.0.113.9",
            NodePorts.at(9440),
            "0.0.0.0",
            Optional.empty(),
            Optional.empty());

    /** Several pages and several transactions. */
    private static final Map<Bytes, Bytes> DISK_ROWS = IntStream.range(0, 70)
            .boxed()
            .collect(Collectors.toMap(i -> Bytes.of("z/a/" + i), i -> Bytes.of(("row " + i).repeat(5000))));

    @TempDir
    Path disk;

    private static BackupArchive archive() {
        MasterKeys keys = RecoveryFixture.KEYS;
        return new BackupArchive(
                new BackupArchive.Origin(RecoveryFixture.CLUSTER, "m3", RecoveryFixture.NOW, "0.1.0"),
                TrustBundle.of(keys.authority().certificate()),
                keys,
                RecoveryFixture.state(),
                DISK_ROWS::forEach);
    }

    private BackupRestorer into(DataDirectory directory) {
        return new BackupRestorer(directory, InstantSource.fixed(RecoveryFixture.NOW), IDS);
    }

    @Test
    void theRestoredNodeIsTheOldMasterWithANewKeyAndAddress() throws IOException {
        DataDirectory directory = new DataDirectory(disk.resolve("data"));
        Path file = Files.createFile(disk.resolve("backup"));
        archive().write(file, "a long passphrase", IDS::secret);
        BackupArchive archive = BackupArchive.read(file, "a long passphrase");
        NodeFile node = into(directory).restore(archive, PLAN, BackupRestorer.FirstRows.NONE);
        assertThat(node.nodeId()).isEqualTo("m3");
        assertThat(directory.node()).hasValue(node);
        OfflineStore.Contents survivor = RecoveryFixture.offline().read(directory.store());
        assertThat(survivor.voters()).containsExactly("m3");
        Map<Bytes, Bytes> diskRows = new HashMap<>();
        survivor.diskRows().forEach(diskRows::put);
        assertThat(diskRows).isEqualTo(DISK_ROWS);
        assertThat(survivor.keys().list(DiskRows.KEYS)).isEmpty();
        NodeIdentity identity = new IdentityDirectory(directory.pki()).load().orElseThrow();
        NodeSpec spec = new Resources(new KeySpaceView(survivor.keys()))
                .require(CoreKinds.NODE, "m3")
                .spec();
        assertThat(spec.keyPin())
                .isEqualTo(identity.key().pin())
                .isNotEqualTo(new Resources(new KeySpaceView(archive.state()))
                        .require(CoreKinds.NODE, "m3")
                        .spec()
                        .keyPin());
        assertThat(spec.address()).isEqualTo("10.0.0.9");
        assertThat(spec.ports()).isEqualTo(NodePorts.at(9440));
        MasterKeys keys = new MasterKeyFiles(directory.pki())
                .load(identity.key(), identity.authorities())
                .orElseThrow();
        assertThat(keys.pem()).isEqualTo(archive.keys().pem());
    }

    @Test
    void aSlowClockDoesNotDateTheRestoreBeforeItsData() {
        DataDirectory directory = new DataDirectory(disk.resolve("data"));
        new BackupRestorer(directory, InstantSource.fixed(RecoveryFixture.LAST_WRITE.minusSeconds(60)), IDS)
                .restore(archive(), PLAN, BackupRestorer.FirstRows.NONE);
        assertThat(RecoveryRecord.all(new KeySpaceView(
                        RecoveryFixture.offline().read(directory.store()).keys())))
                .extracting(RecoveryRecord::at)
                .containsExactly(RecoveryFixture.LAST_WRITE);
    }

    @Test
    void aRestoreStartsANewEpochWithoutOtherMastersJoinStringsOrSessions() {
        DataDirectory directory = new DataDirectory(disk.resolve("data"));
        into(directory).restore(archive(), PLAN, BackupRestorer.FirstRows.NONE);
        KeySpaceView view = new KeySpaceView(
                RecoveryFixture.offline().read(directory.store()).keys());
        Resources resources = new Resources(view);
        DataDirectory again = new DataDirectory(disk.resolve("again"));
        into(again).restore(archive(), PLAN, BackupRestorer.FirstRows.NONE);
        assertThat(view.incarnation())
                .isGreaterThan(1)
                .as("the same backup, restored twice")
                .isNotEqualTo(StoreIncarnation.of(
                        RecoveryFixture.offline().read(again.store()).keys()));
        assertThat(view.revision()).isGreaterThan(1L << 40);
        assertThat(resources.list(CoreKinds.NODE)).extracting(Resource::id).containsExactly("m3", "w1");
        assertThat(resources.list(VpnKinds.INBOUND)).extracting(Resource::id).containsExactly("i-w1");
        assertThat(resources.list(VpnKinds.USER)).hasSize(1);
        assertThat(resources.list(CoreKinds.JOIN_STRING)).isEmpty();
        assertThat(resources.list(CoreKinds.SESSION)).isEmpty();
        assertThat(resources.list(CoreKinds.EVENT).getLast().spec().text())
                .contains(
                        "Epoch "
                                + Epoch.name(view.incarnation())
                                + " was begun with the backup of 2031-01-01T03:00:00Z",
                        "m1, m2");
    }

    @Test
    void aDirectoryThatIsNotEmptyIsRefusedAndLeftAsItIs() throws IOException {
        DataDirectory directory = new DataDirectory(disk.resolve("data"));
        Files.createDirectories(directory.root());
        Path other = Files.writeString(directory.root().resolve("other"), "precious");
        assertThatThrownBy(() -> into(directory).restore(archive(), PLAN, BackupRestorer.FirstRows.NONE))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("there are files in it");
        assertThat(other).hasContent("precious");
    }

    @Test
    void aBackupOfVersion3IsStillRead() throws IOException {
        BackupArchive archive = archive();
        Path file = Files.writeString(disk.resolve("backup"), "covey backup 3\n");
        try (var raw = Files.newOutputStream(file, StandardOpenOption.APPEND);
                var out = new DataOutputStream(PassphraseCipher.encrypt(raw, "a long passphrase", IDS::secret))) {
            for (String part : List.of(
                    Json.text(archive.origin()),
                    archive.authorities().pem(),
                    archive.keys().pem())) {
                out.writeInt(part.length());
                out.writeBytes(part);
            }
            SnapshotCodec.write(archive.state(), out);
        }

        assertThat(BackupArchive.read(file, "a long passphrase").state().hash())
                .isEqualTo(archive.state().hash());
    }
}
