package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.changes.BlockSet;
import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.changes.WriteLog;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Logs a virtual machine's writes in QEMU's dirty bitmaps (docs/interop/bitmaps.rst in QEMU). The bitmaps end with the
 * process, so the writes of a machine that crashes are unknown. Thread-safe.
 */
final class DirtyBitmaps {
    private static final Logger LOG = LoggerFactory.getLogger(DirtyBitmaps.class);
    private static final String RECORDING = "covey-writes";
    private static final String TAKEN = "covey-taken";

    /** A bitmap takes at most 4 MiB. */
    private static final long MAX_BITS = 32 << 20;

    private final QemuMachine machine;

    /** By the name of the block node. */
    private final Map<String, BitmapLog> logs = new ConcurrentHashMap<>();

    DirtyBitmaps(QemuMachine machine) {
        this.machine = machine;
    }

    /** Continues the tracking of a volume that the guest is about to get, if anybody needs its changes. */
    void beforeWrites(VolumeItem volume) throws IOException {
        ChangeTracker tracker = machine.host().volumes().changes(volume);
        if (tracker.isNeeded()) {
            log(volume);
        } else {
            tracker.forget();
        }
    }

    /** Gives the tracker of one of the machine's volumes a new log. */
    void log(VolumeItem volume) throws IOException {
        String node = machine.hardware()
                .disk(volume.getId())
                .orElseThrow(() -> new IOException("The volume was detached meanwhile."))
                .id();
        BitmapLog log = new BitmapLog(node, machine.pid());
        try (QmpSession monitor = machine.monitor()) {
            logs.put(node, log);
            monitor.tryRun("block-dirty-bitmap-remove", "node", node, "name", RECORDING);
            monitor.run(
                    "block-dirty-bitmap-add",
                    "node",
                    node,
                    "name",
                    RECORDING,
                    "granularity",
                    Math.max(4096, 2 * Long.highestOneBit(volume.getSize() / MAX_BITS)));
        }
        machine.host().volumes().changes(volume).opened(log);
    }

    /** Reads the last writes of a machine that is about to be killed, unless it can still write. */
    void end() {
        if (logs.isEmpty() || machine.isMonitorBusyElsewhere()) {
            return;
        }
        try (QmpSession monitor = machine.monitor()) {
            if (!QemuEngine.status(monitor).equals("running")) {
                for (BitmapLog log : logs.values()) {
                    log.last = log.take();
                }
            }
        } catch (IOException e) {
            LOG.debug("the last writes of instance {} are unknown", machine.id(), e);
        } finally {
            logs.clear();
        }
    }

    private final class BitmapLog implements WriteLog {
        private final String node;
        private final long pid;
        private volatile @Nullable BlockSet last;

        BitmapLog(String node, long pid) {
            this.node = node;
            this.pid = pid;
        }

        @Override
        public BlockSet take() throws IOException {
            BlockSet rest = last;
            if (rest != null) {
                return rest;
            }
            if (machine.pid() != pid) {
                throw new IOException("The virtual machine has restarted.");
            }
            try (QmpSession monitor = machine.monitor()) {
                JsonNode bitmap = monitor.run("query-named-block-nodes", "flat", true)
                        .valueStream()
                        .filter(each -> each.path("node-name").asString("").equals(node))
                        .flatMap(each -> each.path("dirty-bitmaps").valueStream())
                        .filter(each -> each.path("name").asString("").equals(RECORDING) && equals(logs.get(node)))
                        .findFirst()
                        .orElseThrow(() -> new IOException("QEMU has no bitmap of the disk."));
                return bitmap.path("count").asLong(1) == 0
                        ? new BlockSet()
                        : export(monitor, bitmap.path("granularity").asLong(0));
            }
        }

        /** Moves the bits into a second bitmap in one step, and reads that one over NBD. */
        private BlockSet export(QmpSession monitor, long granularity) throws IOException {
            monitor.tryRun("nbd-server-stop"); // an agent that died may have left it
            monitor.tryRun("block-dirty-bitmap-remove", "node", node, "name", TAKEN);
            monitor.run(
                    "block-dirty-bitmap-add",
                    "node",
                    node,
                    "name",
                    TAKEN,
                    "granularity",
                    granularity,
                    "disabled",
                    true);
            monitor.run(
                    "transaction",
                    "actions",
                    List.of(
                            Map.of(
                                    "type",
                                    "block-dirty-bitmap-merge",
                                    "data",
                                    Map.of("node", node, "target", TAKEN, "bitmaps", List.of(RECORDING))),
                            Map.of(
                                    "type",
                                    "block-dirty-bitmap-clear",
                                    "data",
                                    Map.of("node", node, "name", RECORDING))));
            monitor.run("nbd-server-start", "addr", Map.of("type", "unix", "data", Map.of("path", "nbd.sock")));
            try {
                monitor.run(
                        "block-export-add", "type", "nbd", "id", node, "node-name", node, "bitmaps", List.of(TAKEN));
                BlockSet written = NbdBitmapReader.read(
                        machine.connect("nbd"), node, TAKEN, machine.host().tasks());
                if (written.bytes() == 0) {
                    throw new IOException("QEMU has counted writes to the disk, but lists none.");
                }
                return written;
            } finally {
                monitor.run("nbd-server-stop");
            }
        }

        @Override
        public boolean hasEnded() {
            return last != null;
        }

        /** The bitmap stays, because it costs less than waiting for the monitor. */
        @Override
        public void close() {
            logs.remove(node, this);
        }
    }
}
