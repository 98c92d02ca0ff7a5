package dev.covey.master.guests.scheduler;

/** The reasons why an instance cannot run on a worker, in the order they are reported. */
enum UnschedulableReason {
    ANOTHER_NODE,
    ANOTHER_ZONE,
    CLOSED,
    FAILED,
    VOLUMES,
    CONTAINER_ENGINE,
    HYPERVISOR,
    CPU_MODEL,
    FIRMWARE,
    BRIDGE,
    NO_WATCHDOG,
    NETWORK,
    TOGETHER,
    APART,
    PORTS,
    MEMORY,
    DISK,
    CPU
}
