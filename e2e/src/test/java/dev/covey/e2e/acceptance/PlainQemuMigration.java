package dev.covey.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.TestImages;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves the tiny guest between two hosts with QEMU alone, driven over QMP as its manual describes: the figure that
 * Covey's migration is compared with. It has no encryption and no master to ask.
 */
final class PlainQemuMigration implements AutoCloseable {

    static final String ADDRESS = "10.77.0.101";

    private static final String DIRECTORY = "/root/plain";

    /** The odd memory size avoids a bug of QEMU's emulation, as Covey does. */
    private static final String QEMU =
            "qemu-system-x86_64 -nodefaults -display none -M pc -accel tcg -m 131136k -daemonize"
                    + " -pidfile pid -qmp unix:qmp,server=on,wait=off -serial"
                    + " unix:serial,server=on,wait=off,logfile=serial.log -netdev"
                    + " tap,id=net,ifname=plain,script=no,downscript=no -device"
                    + " virtio-net-pci,netdev=net,romfile= -blockdev"
                    + " file,node-name=disk,filename=disk.raw -device virtio-scsi-pci -device"
                    + " scsi-hd,drive=disk";

    private LabHost source;
    private LabHost target;

    /** Boots the guest on the first host. */
    PlainQemuMigration(LabHost first, LabHost second) {
        source = first;
        target = second;
        for (LabHost host : List.of(first, second)) {
            host.run(
                    "mkdir %s && ip tuntap add plain mode tap && ip link set plain address fe:00:00:00:00:01 master vmbr0 up"
                            .formatted(DIRECTORY));
        }
        source.run("cd %s && qemu-img convert %s disk.raw && %s >/dev/null"
                .formatted(DIRECTORY, TestImages.path("tiny.qcow2"), QEMU));
        VpnTestCluster.until("the plain guest has its address", () -> {
            source.run("echo 'ip address replace %s/24 dev eth0' | socat - UNIX-CONNECT:%s/serial"
                    .formatted(ADDRESS, DIRECTORY));
            return source.exitOf(Duration.ofSeconds(10), "curl -sm 1 http://%s/".formatted(ADDRESS)) == 0;
        });
    }

    /** Migrates the guest with its disk to the other host. */
    void migrate() throws IOException {
        target.run("cd %s && rm -f disk.raw && truncate -s 64M disk.raw && %s -incoming defer >/dev/null"
                .formatted(DIRECTORY, QEMU));
        try (PlainMonitor from = new PlainMonitor(source);
                PlainMonitor to = new PlainMonitor(target)) {
            String server = "{'host': '%s', 'port': '10809'".formatted(target.address());
            to.run("nbd-server-start", "'addr': {'type': 'inet', 'data': %s}}".formatted(server));
            to.run("block-export-add", "'type': 'nbd', 'id': 'disk', 'node-name': 'disk', 'writable': true");
            from.run(
                    "blockdev-add",
                    "'driver': 'nbd', 'node-name': 'to', 'export': 'disk', 'server': %s, 'type': 'inet'}"
                            .formatted(server));
            from.run(
                    "blockdev-mirror",
                    "'job-id': 'copy', 'device': 'disk', 'target': 'to', 'sync': 'full',"
                            + " 'copy-mode': 'write-blocking'");
            from.awaitLine("BLOCK_JOB_READY");
            from.run(
                    "migrate-set-capabilities",
                    "'capabilities': [{'capability': 'events', 'state': true}, {'capability':"
                            + " 'pause-before-switchover', 'state': true}]");
            from.run("migrate-set-parameters", "'max-bandwidth': 1099511627776, 'downtime-limit': 50");
            String uri = "'uri': 'tcp:%s:4444'".formatted(target.address());
            to.run("migrate-incoming", uri);
            from.run("migrate", uri);
            from.awaitLine("pre-switchover");
            from.run("block-job-cancel", "'device': 'copy'");
            from.awaitLine("BLOCK_JOB_COMPLETED");
            from.run("migrate-continue", "'state': 'pre-switchover'");
            to.awaitLine("RESUME");
            to.run("nbd-server-stop", "");
        }
        close();
        LabHost former = source;
        source = target;
        target = former;
    }

    /** Ends the QEMU that had the guest last. */
    @Override
    public void close() {
        source.run("pid=$(cat %s/pid); kill -9 $pid; while grep -qs qemu /proc/$pid/cmdline; do sleep 0.05; done"
                .formatted(DIRECTORY));
    }

    /** QEMU accepts single quotes in JSON. */
    private static final class PlainMonitor implements AutoCloseable {
        private final SocketChannel channel;
        private final BufferedReader lines;
        private final List<String> events = new ArrayList<>();

        PlainMonitor(LabHost host) throws IOException {
            channel = SocketChannel.open(UnixDomainSocketAddress.of(host.path(DIRECTORY + "/qmp")));
            lines = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
            run("qmp_capabilities", "");
        }

        void run(String command, String arguments) throws IOException {
            channel.write(StandardCharsets.UTF_8.encode(
                    "{'execute': '%s', 'arguments': {%s}}\n".formatted(command, arguments)));
            awaitLine("\"return\"");
            events.removeLast();
        }

        void awaitLine(String text) throws IOException {
            while (events.stream().noneMatch(line -> line.contains(text))) {
                events.add(lines.readLine());
                assertThat(events.getLast()).isNotNull().doesNotContain("\"error\"", "\"failed\"");
            }
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
