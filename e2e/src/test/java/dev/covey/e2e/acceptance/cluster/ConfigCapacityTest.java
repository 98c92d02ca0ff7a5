package dev.covey.e2e.acceptance.cluster;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.LabHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fills the configuration files on the smallest heaps, then restarts, backs up, restores and adds a master. */
@Tag("acceptance")
@Tag("long")
final class ConfigCapacityTest {
    @ParameterizedTest
    @CsvSource({"400, 128", "192, 61"})
    void fullFilesAndHistoryFitIntoTheHeap(int heapMib, int files) {
        Assumptions.assumeTrue(Files.exists(Path.of("/dev/fuse")), "needs /dev/fuse");
        TestMachines.play(machines -> {
            LabHost host = machines.host("one", 1);
            // Unlike other tests, this one needs the optimizing compiler for its AES
            // instructions.
            String covey = "env JAVA_HOME=%s COVEY_JAVA_OPTS=-Xmx%dm %s/bin/covey "
                    .formatted(System.getProperty("java.home"), heapMib, BuiltProgram.home());
            host.run(Duration.ofMinutes(2), covey + "create lab --no-worker --service");
            ConfigFilesTest.run(machines, host, """
                            node=$(cat /var/lib/covey/lock)
                            for i in $(seq %d) $(seq 20); do head -c 1M /dev/urandom >$i; done
                            fails 'No space left' cp 1 more
                            sha256sum * >/root/sums
                            echo correct-horse-battery >/root/passphrase
                            covey backup schedule --to /root/backup --every 0h \
                                --passphrase-file /root/passphrase
                            covey backup save
                            rm -r /var/lib/covey/agent/files
                            kill -9 $node
                            eventually test ! -e $mount
                            """.formatted(files));
            String verify = "eventually test -e 1; sha256sum --quiet -c /root/sums";
            ConfigFilesTest.run(machines, host, verify);
            host.run(
                    Duration.ofMinutes(4),
                    covey
                            + "uninstall --yes && rm -rf /var/lib/covey && "
                            + covey
                            + "backup restore /root/backup --passphrase-file"
                            + " /root/passphrase --service");
            ConfigFilesTest.run(machines, host, verify);
            LabHost added = machines.host("two", 2);
            added.run(
                    Duration.ofMinutes(4), covey + "join --service " + machines.value(host, "join-info --role master"));
            Files.copy(host.path("/root/sums"), added.path("/root/sums"));
            ConfigFilesTest.run(machines, added, verify);
        });
    }
}
