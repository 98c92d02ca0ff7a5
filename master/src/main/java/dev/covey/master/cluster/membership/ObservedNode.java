package dev.covey.master.cluster.membership;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.model.Copyable;
import dev.covey.model.DisplayNames;
import dev.covey.model.Problem;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.model.guests.MachineSettings;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;

/**
 * What an agent last reported of its node, in the row {@code o/node/ID}.
 *
 * @param version the node's Covey version; empty until the first report
 * @param warnings for people, at most 16
 * @param capacity the resources that the node can give to instances; empty until it has reported them
 * @param alerts what it has measured on its machine, at most one for each cause
 * @param absence the planned absence that the agent has announced; the first report after the agent restarts removes it
 * @param rebootReason why its machine needs a reboot; absent if it does not
 */
@Copyable
@StoredAt(ObservedNode.PREFIX)
public record ObservedNode(
        String version,
        List<String> warnings,
        Optional<Capacity> capacity,
        List<HostAlert> alerts,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<PlannedAbsence> absence,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> rebootReason)
        implements ObservedNodeBuilder.With {
    /** The prefix of all these rows. */
    public static final String PREFIX = "o/node/";

    /** The beginning of the warning about a node's clock. */
    static final String CLOCK_WARNING = "Its clock is ";

    /** Nothing reported yet. */
    public static final ObservedNode NONE = new ObservedNode("", List.of(), Optional.empty());

    /**
     * The resources and features that a node offers to instances.
     *
     * @param cpuMillis thousandths of a CPU
     * @param containers whether it has a container engine that answers
     * @param watchdog whether it has a singleton watchdog
     * @param balancer whether it can run load balancers
     * @param tunnelKey WireGuard public key, base64; empty if tunnels are unavailable
     * @param machines absent if it cannot run virtual machines
     * @param heapBytes the most heap that its JVM uses; absent if the agent does not report it
     * @param architecture as images name it, such as {@code amd64}; absent if the agent does not report it
     */
    public record Capacity(
            int cpuMillis,
            long memoryBytes,
            long diskBytes,
            boolean containers,
            boolean watchdog,
            boolean balancer,
            String tunnelKey,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Machines> machines,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> heapBytes,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> architecture) {

        private static final String KEY = "[A-Za-z0-9+/]{43}=";

        /** Discards a malformed tunnel key. */
        public Capacity {
            tunnelKey = tunnelKey != null && tunnelKey.matches(KEY) ? tunnelKey : "";
        }
    }

    /**
     * What a node offers to virtual machines.
     *
     * @param accelerator {@code kvm}, or {@code tcg} for software emulation
     * @param version of QEMU, such as {@code 7.2}
     * @param cpuModel the best portable processor model
     * @param uefi whether it has UEFI firmware
     * @param bridges the Linux bridges that guests may join
     * @param processor absent if the agent does not report it
     */
    public record Machines(
            String accelerator,
            String version,
            String cpuModel,
            boolean uefi,
            List<String> bridges,
            Optional<GuestProcessor> processor) {

        private static final int MAX_BRIDGES = 256;

        /** Truncates oversized values. */
        public Machines {
            accelerator = cut(accelerator);
            version = cut(version);
            cpuModel = cut(cpuModel);
            bridges = bridges.stream()
                    .filter(MachineSettings::isBridgeName)
                    .limit(MAX_BRIDGES)
                    .toList();
        }
    }

    /**
     * What guests see of a node's processor, whatever their model.
     *
     * @param vendor such as {@code GenuineIntel}
     * @param protections features against side channels, as QEMU names them
     */
    public record GuestProcessor(String vendor, List<String> protections) {

        private static final int MAX_PROTECTIONS = 16;

        /** Truncates oversized values. */
        public GuestProcessor {
            vendor = cut(vendor);
            protections = protections.stream()
                    .limit(MAX_PROTECTIONS)
                    .map(ObservedNode::cut)
                    .toList();
        }
    }

    /** Returns what the node offers to virtual machines; empty if it cannot run any. */
    public Optional<Machines> machines() {
        return capacity.flatMap(Capacity::machines);
    }

    /** Returns what the node needs on its machine and cannot repair, with the remedy; empty if it is not degraded. */
    public Optional<String> degradation() {
        return alerts.stream()
                .filter(alert -> alert.cause() == HostAlert.Cause.DEGRADED)
                .map(HostAlert::text)
                .findFirst();
    }

    /** Returns how much data a node could hold as a master, or empty if it has not reported its heap. */
    public static Optional<StoreCapacity> storeCapacity(StoreView view, Resource<?, ?> node) {
        return of(view, node.id())
                .capacity()
                .flatMap(Capacity::heapBytes)
                .map(heap -> new StoreCapacity(node.name(), heap));
    }

    /** Returns why a node has too little memory to become a master, or empty if it has enough. */
    public static Optional<Problem> tooSmall(StoreView view, Resource<?, ?> node) {
        return storeCapacity(view, node).flatMap(capacity -> capacity.tooSmallFor(view));
    }

    private static final int MAX_WARNINGS = 16;
    private static final int LONGEST = 300;

    /** Truncates oversized values. */
    public ObservedNode {
        version = cut(version);
        warnings = warnings.stream().limit(MAX_WARNINGS).map(ObservedNode::cut).toList();
        alerts = List.copyOf(alerts);
        rebootReason = rebootReason.map(ObservedNode::cut);
    }

    /** A report that announces no absence. */
    public ObservedNode(String version, List<String> warnings, Optional<Capacity> capacity, List<HostAlert> alerts) {
        this(version, warnings, capacity, alerts, Optional.empty(), Optional.empty());
    }

    /** A report without alerts. */
    public ObservedNode(String version, List<String> warnings, Optional<Capacity> capacity) {
        this(version, warnings, capacity, List.of());
    }

    /** Truncates untrusted text to 300 characters and blanks control characters. */
    public static String cut(String text) {
        String clean = text.replaceAll("\\p{Cntrl}", " ");
        return DisplayNames.abbreviated(clean, LONGEST);
    }

    /** The key of a node's row. */
    public static String row(String node) {
        return PREFIX + node;
    }

    /** The last report of a node. */
    public static ObservedNode of(StoreView view, String node) {
        return view.get(row(node)).map(ObservedNode::read).orElse(NONE);
    }

    private static ObservedNode read(StoreRow row) {
        return row.decode(ObservedNode.class);
    }

    /** The change that writes it. */
    public RowMutation put(String node) {
        return new RowMutation.Put(row(node), this);
    }
}
