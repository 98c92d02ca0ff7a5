package dev.covey.e2e.acceptance.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.desired.DesiredStateLog;
import dev.covey.agent.vpn.meter.UsageJournal;
import dev.covey.cli.client.ExitCode;
import dev.covey.e2e.acceptance.EveryKind;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnSubscriber;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.ReleaseSamples;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.master.cluster.backups.BackupArchive;
import dev.covey.model.Kind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.join.JoinString;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.PreparedTransaction;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This build runs the real cluster that each release has left in {@code compatibility}. With the property
 * {@code covey.newSamples}, it first writes such a set into that folder, and tests only that one.
 */
@Tag("acceptance")
public final class ClusterSamplesTest {

    private static final Duration BOUND = Duration.ofMinutes(10);

    private static final String RESTORE = "backup restore /root/cluster.backup --passphrase-file /root/passphrase";

    /** A session takes a browser, and a cloud takes Keystone. The generated samples have both. */
    private static final List<Kind> LEFT_OUT = List.of(CoreKinds.SESSION, ElasticKinds.CLOUD);

    private static final Optional<Path> NEW_SAMPLES =
            Optional.ofNullable(System.getProperty("covey.newSamples")).map(Path::of);

    static List<ReleaseSamples> releases() {
        return NEW_SAMPLES.map(folder -> List.of(new ReleaseSamples(folder))).orElseGet(ReleaseSamples::released);
    }

    @BeforeAll
    static void writeNewSamples() {
        TestMachines.needPodman();
        NEW_SAMPLES.ifPresent(folder -> TestMachines.play(machines -> write(machines, folder)));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void itsNodeStartsWithItsDataAndAcceptsItsFiles(ReleaseSamples release) {
        TestMachines.play(machines -> {
            LabHost site = site(machines);
            LabHost one = host(machines, release);
            one.run("tar -C /var/lib -xzf /root/node.tar.gz");
            try (var desired = new DesiredStateLog(one.path("/var/lib/covey/agent/desired"), new DesiredState());
                    var journal = new UsageJournal(one.path("/var/lib/covey/agent/journal"))) {
                assertThat(desired.time())
                        .as("the last commit of the agent's assignments")
                        .isPresent();
                assertThat(desired.damaged() || journal.damaged()).isFalse();
            }
            TestMachines.ready(one, machines.start(one, "server", "server"));

            EveryKind.awaitPage(site, one);
            assertIntact(machines, one, release);
            assertThat(machines.covey(one, "apply --plan -f /root/export.yaml")).contains("0 to create, 0 to update");
            machines.covey(one, "instance import copy /root/guest.tar.gz");
            machines.covey(one, "instance update copy --port 8081:80");
            machines.covey(one, "instance start copy");
            assertThat(machines.covey(one, "instance exec copy -- cat /data/page"))
                    .contains(EveryKind.PAGE);
            assertMigrated(machines, one);
        });
    }

    @ParameterizedTest
    @MethodSource("releases")
    void itsBackupIsRestored(ReleaseSamples release) {
        TestMachines.play(machines -> {
            site(machines);
            LabHost one = host(machines, release);

            TestMachines.ready(one, machines.start(one, "restore", RESTORE));
            assertIntact(machines, one, release);
            assertMigrated(machines, one);
        });
    }

    @Test
    void aBackupWithAnUnreadableRowIsRestoredAndRepaired() {
        ReleaseSamples release = releases().getLast();
        BackupArchive intact = backup(release);
        StoreRow user = rows(release).list(VpnKinds.USER.specPrefix()).getFirst();
        String damaged = new String(user.value(), StandardCharsets.UTF_8).replace("true", "maybe");
        KeySpace state = intact.state()
                .apply(PreparedTransaction.writes(
                        intact.state(), List.of(new RowMutation.Put(user.key(), Json.utf8(damaged)))));
        TestMachines.play(machines -> {
            site(machines);
            LabHost one = host(machines, release);
            new BackupArchive(intact.origin(), intact.authorities(), intact.keys(), state, intact.diskRows())
                    .write(
                            one.path("/root/cluster.backup"),
                            release.text("passphrase").strip(),
                            IdGenerator.secure()::secret);
            TestMachines.ready(one, machines.start(one, "restore", RESTORE));

            VpnTestCluster.until(
                    "the status warns", () -> machines.tried(one, "status").contains("covey repair list"));
            assertThat(machines.covey(one, "repair list")).contains(user.key(), "anna", "JSON");
            assertThat(machines.covey(one, "user list")).contains("leaves out");
            assertThat(machines.exit(one, "export")).isEqualTo(ExitCode.CONFLICT.number());
            one.run(
                    BOUND,
                    machines.command("repair show " + user.key()) + " | sed s/maybe/true/g | "
                            + machines.command("repair replace %s -".formatted(user.key())));

            assertIntact(machines, one, release);
        });
    }

    @ParameterizedTest
    @MethodSource("releases")
    void itsJoinStringNamesARowOfItsCluster(ReleaseSamples release) {
        JoinString string = JoinString.parse(release.text("join-string").strip());

        assertThat(string.masters()).extracting(HostPort::host).contains("10.77.0.1");
        assertThat(rows(release).ids(CoreKinds.JOIN_STRING)).contains(string.secretId());
    }

    private static void assertIntact(TestMachines machines, LabHost one, ReleaseSamples release) {
        assertThat(machines.covey(one, "repair list")).contains("No row is unreadable");
        assertThat(machines.covey(one, "config cat notes/motd.txt")).contains("second");
        assertThat(
                        one.run(
                                "curl -sk -H \"Authorization: Bearer $(cat /root/api-token)\" https://10.77.0.1:8443/v1/clusters/self/users"))
                .contains("paid in May");
        assertThat(lifetimeBytes(one)).isGreaterThanOrEqualTo(100_000);
        // Apps have cached the credential, the address and the keys. Later releases may add parameters.
        String[] parts = release.text("share-link").strip().split("[?&#]", -1);
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(shareLink(one)).contains(parts));
    }

    /** Finalizing is refused until the migration has gone through all the data. */
    private static void assertMigrated(TestMachines machines, LabHost one) {
        VpnTestCluster.until(
                "the upgrade is finalized",
                () -> machines.tried(one, "upgrade finalize --yes").contains("all features are enabled"));
        assertThat(TestMachines.asked(one, "events").toString()).doesNotContain("project_not_converted");
    }

    private static String shareLink(LabHost host) {
        return host.tried(BOUND, "curl -sk -A v2rayNG \"$(cat /root/subscription-url)\" | base64 -d | grep :4443");
    }

    private static StoreView rows(ReleaseSamples release) {
        return new KeySpaceView(backup(release).state());
    }

    private static BackupArchive backup(ReleaseSamples release) {
        return BackupArchive.read(
                release.folder().resolve("cluster.backup"),
                release.text("passphrase").strip());
    }

    private static LabHost site(TestMachines machines) {
        LabHost site = machines.host("site", 20);
        machines.startSite(site, 443);
        return site;
    }

    private static LabHost host(TestMachines machines, ReleaseSamples release) {
        LabHost one = machines.host("one", 1);
        PodmanSetup.prepare(one);
        one.run("cp '%s'/* /root".formatted(release.folder()));
        return one;
    }

    private static void write(TestMachines machines, Path folder) throws IOException {
        LabHost site = site(machines);
        LabHost one = host(machines, new ReleaseSamples(folder));
        PodmanSetup.image(one, "/root/web.tar");
        RunningProcess node = TestMachines.ready(one, machines.start(one, "create", "create samples --node-name one"));
        one.run(BOUND, """
                covey() { %s; }; %s
                covey user link anna | tail -n 1 >subscription-url
                covey instance export blog guest.tar.gz
                covey export >export.yaml
                """.formatted(machines.command("\"$@\""), EveryKind.script()));
        countTraffic(machines, site, one);
        Files.writeString(folder.resolve("share-link"), shareLink(one));
        machines.covey(one, "backup save --to /root/saved");
        node.signal("TERM");
        node.await(BOUND);
        one.run(BOUND, """
                set -e; cd /root; mv saved/*.backup cluster.backup; podman kill --all; sync
                tar -C /var/lib --one-file-system --sparse --exclude 'covey/log/*' --exclude '*.log' \
                    --exclude 'covey/run/*' --exclude covey/core -czf node.tar.gz covey
                """);
        for (String file : List.of(
                "api-token",
                "join-string",
                "passphrase",
                "subscription-url",
                "export.yaml",
                "guest.tar.gz",
                "cluster.backup",
                "node.tar.gz")) {
            Files.write(folder.resolve(file), Files.readAllBytes(one.path("/root/" + file)));
        }
        StoreView rows = rows(new ReleaseSamples(folder));
        assertThat(KindCatalog.ALL)
                .as("kinds to add to every-kind.sh")
                .filteredOn(kind -> rows.ids(kind).isEmpty())
                .isSubsetOf(LEFT_OUT);
    }

    /** Fills the agent's journal and the history of traffic. */
    private static void countTraffic(TestMachines machines, LabHost site, LabHost one) {
        site.address("11.77.0.21/32");
        one.route("11.77.0.21 via 10.77.0.20");
        machines.startWeb(site);
        VpnSubscriber user = new VpnSubscriber(site, machines.value(one, "user link anna"));
        user.start(TestMachines.program("sing-box", "COVEY_SING_BOX"));
        VpnTestCluster.until("the user downloads", () -> user.downloads(100_000));
        VpnTestCluster.until("the traffic is counted", () -> lifetimeBytes(one) >= 100_000);
    }

    private static long lifetimeBytes(LabHost master) {
        return TestMachines.asked(master, "users/anna").path("downBytes").asLong();
    }
}
