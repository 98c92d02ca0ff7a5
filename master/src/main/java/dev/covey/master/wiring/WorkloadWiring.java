package dev.covey.master.wiring;

import dev.covey.master.cluster.backups.BackupDataLoss;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.elastic.ElasticWorkload;
import dev.covey.master.guests.backups.RepositoryDataLoss;
import dev.covey.master.guests.backups.RepositoryWorkload;
import dev.covey.master.guests.instances.InstanceDataLoss;
import dev.covey.master.guests.instances.InstanceWorkload;
import dev.covey.master.guests.volumes.VolumeDataLoss;
import dev.covey.master.guests.volumes.VolumeWorkload;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.vpn.inbounds.HopWorkload;
import dev.covey.master.vpn.inbounds.InboundWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists what the features contribute to the core's plans and confirmations. */
final class WorkloadWiring {
    private WorkloadWiring() {}

    /** Returns all kinds of workload, in the order of plans and of the table in {@code docs/reliability.md}. */
    static NodeWorkloads workloads(ClusterMetrics metrics) {
        List<WorkloadKind> kinds = new ArrayList<>(List.of(new InboundWorkload(metrics), new HopWorkload()));
        kinds.addAll(List.of(InstanceWorkload.values()));
        kinds.addAll(List.of(VolumeWorkload.values()));
        kinds.add(new RepositoryWorkload());
        kinds.addAll(List.of(ElasticWorkload.values()));
        return new NodeWorkloads(List.copyOf(kinds));
    }

    /** Returns the rules that recognize the changes which destroy data. */
    static List<DataLossRule> dataLossRules() {
        return Stream.of(InstanceDataLoss.RULES, VolumeDataLoss.RULES, RepositoryDataLoss.RULES, BackupDataLoss.RULES)
                .flatMap(List::stream)
                .toList();
    }
}
