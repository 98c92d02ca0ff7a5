package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.UnconfinedCommand;
import dev.covey.agent.platform.hoststate.ChangeCounters;
import dev.covey.agent.platform.hoststate.HostResource;
import java.io.IOException;
import java.util.Optional;

/**
 * The processor, memory and process limits of a running container. Podman 4.3 has no Docker-compatible call to change
 * them.
 *
 * @param groups belongs to this container, and is used by one thread at a time
 * @param container the engine's id
 * @param cpuMillis thousandths of a processor; 0 for no limit
 * @param memoryBytes 0 for no limit
 */
record CgroupLimits(
        ControlGroups groups,
        HostPrograms programs,
        String name,
        String container,
        int cpuMillis,
        long memoryBytes,
        long processes)
        implements HostResource {
    /** The kernel rounds a limit down to whole pages, which have at most this size. */
    private static final long PAGE_BYTES = 64 << 10;

    @Override
    public long changeCounter(long now) {
        return ChangeCounters.periodic(now);
    }

    /** A container that has just stopped, or a machine without these controllers, has no limits to compare. */
    @Override
    public Optional<String> drift() {
        return groups.limits(container)
                .filter(actual -> actual.cpuMillis() != cpuMillis
                        || Math.abs(actual.memoryBytes() - memoryBytes) > PAGE_BYTES
                        || hasOtherProcessLimit())
                .map(_ -> "Instance '%s' had other limits than it was given.".formatted(name));
    }

    private boolean hasOtherProcessLimit() {
        return groups.processLimit(container).orElse(processes) != processes;
    }

    /** systemd writes its own values into the files of its scopes whenever it reloads, so it is asked as well. */
    @Override
    public void apply() throws IOException {
        boolean shrinks = groups.limits(container)
                .filter(actual -> isLower(memoryBytes, actual.memoryBytes()))
                .isPresent();
        if (shrinks && groups.unreclaimableBytes(container) > memoryBytes) {
            throw new IOException("It uses more memory than its limit, which would kill it.");
        }
        Optional<String> scope = groups.scope(container);
        if (scope.isPresent() && UnconfinedCommand.hasSystemd()) {
            programs.output(
                    "systemctl",
                    HostPrograms.isRoot() ? "--system" : "--user",
                    "set-property",
                    "--runtime",
                    scope.get(),
                    "MemoryMax=" + (memoryBytes == 0 ? "infinity" : memoryBytes),
                    "TasksMax=" + processes,
                    "CPUQuota=" + (cpuMillis == 0 ? "" : cpuMillis / 10 + "." + cpuMillis % 10 + "%"));
        }
        groups.limit(container, cpuMillis, memoryBytes);
        if (hasOtherProcessLimit()) {
            groups.limitProcesses(container, processes);
        }
    }

    @Override
    public String remedy() {
        return "Give it more with 'covey instance update --memory', or run 'covey instance restart'.";
    }

    /** Compares two limits, of which 0 stands for none. */
    static boolean isLower(long limit, long other) {
        return limit != 0 && (other == 0 || limit < other);
    }
}
