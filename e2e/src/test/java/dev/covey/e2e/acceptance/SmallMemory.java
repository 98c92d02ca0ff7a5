package dev.covey.e2e.acceptance;

import dev.covey.e2e.lab.LabHost;

/** Makes a host's programs see 512 MiB of memory until it is closed, so that no test has to fill the real memory. */
public record SmallMemory(LabHost host) implements AutoCloseable {

    /** A container with its own users gets a /proc only while the host has one that nothing covers. */
    public SmallMemory {
        host.run("""
                set -e; mkdir -p /run/proc; mount -t proc proc /run/proc
                sed 's/^MemTotal:.*/MemTotal: 524288 kB/' /proc/meminfo >/run/meminfo
                mount --bind /run/meminfo /proc/meminfo
                """);
    }

    @Override
    public void close() {
        host.run("umount --lazy /proc/meminfo /run/proc");
    }
}
