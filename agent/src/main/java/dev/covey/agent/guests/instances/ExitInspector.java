package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.host.OomKillLog;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceExit.ExitReason;
import dev.covey.wire.v1.ExitReport;
import dev.covey.wire.v1.InstanceItem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Finds out why an instance has ended, and describes the reason for users. Thread-safe.
 *
 * @param clusterMillis the cluster's time, in milliseconds since the epoch
 */
public record ExitInspector(OomKillLog oomKills, RunRecords runs, LongSupplier clusterMillis) {
    /** Shells and container engines report a fatal signal as this plus its number. */
    private static final int SIGNALLED = 128;

    /** By their numbers on Linux, from 1. */
    private static final List<String> SIGNALS =
            List.of("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM".split(" "));

    /** Describes the end of an instance's process; empty means that the engine has lost it. */
    InstanceExit inspect(InstanceItem instance, Optional<InstanceEngine.Container> process) {
        if (process.isEmpty()) {
            return exit(ExitReason.EXITED, -1, "Its container was deleted outside Covey, and its disk with it");
        }
        int code = process.get().exitCode();
        Optional<OomKillLog.OomKill> oom = oomKills.take(process.get().id());
        ExitReason reason = process.get().reason();
        if (reason == ExitReason.POWERED_OFF) {
            return exit(reason, code, "The guest powered itself off");
        }
        if (reason == ExitReason.GUEST_PANIC) {
            return exit(reason, code, "The guest's kernel panicked");
        }
        if (code != 0 && (oom.isPresent() || reason == ExitReason.OUT_OF_MEMORY)) {
            return exit(
                    ExitReason.OUT_OF_MEMORY,
                    code,
                    oom.map(OomKillLog.OomKill::overLimit).orElse(true)
                                    && !instance.hasMachine()
                                    && instance.getMemoryBytes() > 0
                            ? "It ran out of memory and was killed at its limit of %d MiB"
                                    .formatted(instance.getMemoryBytes() >> 20)
                            : "It was killed because its worker ran out of memory");
        }
        if (code > SIGNALLED && code <= SIGNALLED + SIGNALS.size()) {
            return exit(
                    ExitReason.SIGNAL,
                    code,
                    "%s was killed by SIG%s"
                            .formatted(
                                    instance.hasMachine() ? "Its QEMU process" : "It",
                                    SIGNALS.get(code - SIGNALLED - 1)));
        }
        return exit(reason, code, instance.hasMachine() ? "Its QEMU process failed or was terminated" : "It exited");
    }

    /** Describes an end for a known reason. A negative code is left out. */
    InstanceExit exit(ExitReason reason, int code, String what) {
        return new InstanceExit(
                Instant.ofEpochMilli(clusterMillis.getAsLong()),
                reason,
                Optional.of(code).filter(_ -> code >= 0),
                what + (code < 0 ? "." : " (exit code %d).".formatted(code)));
    }

    static ExitReport report(InstanceExit exit) {
        ExitReport.Builder report = ExitReport.newBuilder()
                .setAtMillis(exit.at().toEpochMilli())
                .setReason(exit.reason().name())
                .setMessage(exit.message());
        exit.code().ifPresent(report::setCode);
        return report.build();
    }
}
