package dev.covey.master.guests.volumes;

import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import java.util.Optional;

/**
 * What users set of a volume.
 *
 * @param bytes Its size, rounded up to a multiple of 4 MiB. It cannot shrink. Without one, it grows by itself while its
 *     pool and its replica's pool have room.
 * @param pool Its storage pool; empty for the worker's data directory.
 * @param node Its first worker; empty for the worker of the first instance that uses it.
 * @param image A qcow2 or raw image with its initial content; empty for none.
 * @param replicateTo The worker that keeps a replica; empty for no replication.
 * @param replicateEverySeconds The time between replications, from 5 seconds. Default: 15 minutes.
 * @param replicateEveryMinutes The time between replications, as an alternative to replicateEverySeconds.
 * @param maxDataLossMinutes The longest span of writes that a failover may lose without a confirmation. Default: twice
 *     the interval, and at least 2 minutes.
 */
public record VolumeSettings(
        @Setting(
                option = "--size",
                format = ValueFormat.CAPACITY,
                optionHelp = "Such as 20G, or auto for none. A container needs at least 300M.")
        Optional<Long> bytes,

        @Setting(byDefault = "\"\"", fixed = true, refersTo = PoolSpec.class)
        String pool,

        @Setting(byDefault = "\"\"", fixed = true, refersTo = NodeSpec.class, option = "--on")
        String node,

        @Setting(byDefault = "\"\"", fixed = true, refersTo = ImageSpec.class)
        String image,

        @Setting(byDefault = "\"\"", refersTo = NodeSpec.class)
        String replicateTo,

        @Setting(
                option = "--every",
                format = ValueFormat.SECONDS,
                min = VolumeSpec.Replication.MIN_SECONDS,
                max = 60L * VolumeSpec.Replication.MAX_MINUTES)
        Optional<Integer> replicateEverySeconds,

        @Setting(
                option = Setting.NO_OPTION,
                format = ValueFormat.MINUTES,
                min = 1,
                max = VolumeSpec.Replication.MAX_MINUTES)
        Optional<Integer> replicateEveryMinutes,

        @Setting(
                option = "--max-data-loss",
                format = ValueFormat.MINUTES,
                min = 0,
                max = VolumeSpec.Replication.MAX_LOSS_MINUTES)
        Optional<Integer> maxDataLossMinutes) {}
