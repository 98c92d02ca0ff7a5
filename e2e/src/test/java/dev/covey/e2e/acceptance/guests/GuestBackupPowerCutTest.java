package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.model.ShellWords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The power fails at each stage of a backup, on a server whose disk loses what was not synced. */
@Tag("acceptance")
@Tag("long")
final class GuestBackupPowerCutTest {
    /** Stands in for restic, and stops at the first call that matches the pattern in /root/stage. */
    private static final String RESTIC = """
            mkdir -p /usr/local/bin; cat >/usr/local/bin/restic <<'END'
            #!/bin/bash
            read -r how pattern 2>/dev/null </root/stage && [[ "$*" == $pattern ]] || exec /usr/bin/restic "$@"
            rm /root/stage
            case $how in
            halfway) { head -c 40M; touch /root/reached; sleep 600; } | /usr/bin/restic "$@" ;;
            locked) /usr/bin/restic "$@" &
                while kill -0 $! && ! compgen -G "$RESTIC_REPOSITORY/locks/*[0-9a-f]" >/dev/null; do :; done
                kill -STOP $! ;;
            after) /usr/bin/restic "$@" ;;
            esac
            sync /root; touch /root/reached; sleep 600
            END
            chmod +x /usr/local/bin/restic; echo 'correct horse battery' >/root/pass; sync
            """;

    private static final String AT_RECORDS = "pid=$(cat /var/lib/covey/run/ready); touch /root/watching;"
            + " until [[ /root/backups -nt /root/watching ]]; do :; done;"
            + " kill -STOP $pid; touch /root/reached";

    @RegisterExtension
    static final ClassCluster<GuestLab> CLUSTER = new ClassCluster<>(machines -> {
        GuestLab lab = new GuestLab(machines, true, HostCondition.VOLATILE_DISK);
        lab.master.run(RESTIC);
        lab.covey("volume create data --size 300M");
        lab.covey("instance create box --image web --memory 64M --shutdown-timeout 1s --volume data:/data -- sleep 1d");
        lab.awaitExec("box", "head -c 60000000 /dev/urandom >/data/random; echo first >/data/note");
        lab.covey("backup schedule --to /root/backups --every 0h --passphrase-file /root/pass");
        lab.covey("backup save");
        return lab;
    });

    private final GuestLab lab = CLUSTER.get();

    /** The stage, and the call of restic at which it is. */
    @ParameterizedTest
    @CsvSource({
        "records, ''",
        "start, before snapshots*",
        "everything, halfway backup*--stdin*",
        "changes, locked backup*--parent*",
        "untagged, after backup*",
        "tagged, after tag*",
        "retention, locked forget*",
        "freeing, locked *prune*"
    })
    void everyListedBackupIsWholeAndTheNextOneSucceeds(String stage, String call) {
        String before = lab.awaitExec("box", "cat /data/note");
        if (stage.equals("everything")) {
            lab.killAgent(lab.master);
            lab.startAgent(lab.master);
        }
        lab.covey("backup repository schedule cluster --keep-last 1 --keep-hourly 0 --yes");
        lab.awaitExec("box", "echo %s >/data/note; sync".formatted(stage));
        lab.master.run("rm -f /root/reached /root/watching");
        if (call.isEmpty()) {
            lab.master.start("watcher", "bash -c " + ShellWords.quote(AT_RECORDS));
            VpnTestCluster.until("it watches", () -> exists("/root/watching"));
        } else {
            lab.master.run("echo '%s' >/root/stage".formatted(call));
        }
        lab.machines.start(lab.master, "save-" + stage, "backup save --no-wait");
        VpnTestCluster.until("the backup is at its stage", () -> exists("/root/reached"));

        lab.master.powerOff();
        lab.boot(lab.master);
        lab.master.run("rm -f /root/stage");
        assertThat(lab.covey("backup restore /root/backups --passphrase-file /root/pass --plan --data-dir /root/empty"))
                .contains("Images and data come from");
        lab.startAgent(lab.master);

        assertThat(lab.covey("backup instance file box /data/note").strip()).isIn(before, stage);
        lab.awaitExec("box", "true");
        lab.covey("backup save");
        assertThat(lab.covey("backup instance verify")).contains("no damage", "compared 1 volume");
        assertThat(lab.covey("backup instance file box /data/note").strip()).isEqualTo(stage);
    }

    private boolean exists(String file) {
        return !lab.master.run("ls %s 2>/dev/null || :".formatted(file)).isBlank();
    }
}
