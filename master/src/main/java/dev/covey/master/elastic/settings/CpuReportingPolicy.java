package dev.covey.master.elastic.settings;

import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.guests.LaunchSettings.CpuReporting;
import java.util.Optional;

/** Decides whether the new servers of a cluster in a cloud get the CPU reporter. */
final class CpuReportingPolicy {
    /** 32 KiB once sealed. More would exceed Nova's limit when it is packed with the reporter. */
    private static final int MAX_SEALED_LENGTH = 44_000;

    private CpuReportingPolicy() {}

    /** A cluster keeps the reporter once it has it: removing it would cause a needless roll-out. */
    static CpuReporting choose(
            ElasticSettings settings, Optional<SealedSecret> userData, Optional<ElasticSpec> before) {
        ScalingPolicy scale = settings.scale();
        boolean needed = scale.metric() == ScalingPolicy.Metric.CPU && scale.maxSize() > scale.minSize();
        boolean present = before.filter(spec -> spec.member().setting().cpuReporting() == CpuReporting.CONSOLE)
                .isPresent();
        // The servers of an elastic VPN are workers and report through their agents.
        if (settings.servesVpn() || !(needed || present)) {
            return CpuReporting.NONE;
        }
        FieldChecks.require(
                userData.filter(data -> data.box().length() > MAX_SEALED_LENGTH).isEmpty(),
                "userData",
                "must be at most 32 KiB for servers that report their CPU usage.");
        return CpuReporting.CONSOLE;
    }
}
