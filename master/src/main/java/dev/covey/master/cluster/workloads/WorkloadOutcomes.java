package dev.covey.master.cluster.workloads;

/**
 * What happens to a workload, in sentences that follow its name.
 *
 * @param agentRestart When its node's agent restarts or is upgraded.
 * @param reboot When its node reboots or shuts down.
 * @param drain When its node is drained or put into maintenance.
 * @param removal When its node is removed.
 * @param loss When its node is lost.
 * @param restore When the cluster is restored from a backup.
 */
public record WorkloadOutcomes(
        String agentRestart, String reboot, String drain, String removal, String loss, String restore) {}
