package dev.covey.agent.guests.network;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.NetworkNames;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.SegmentItem;
import dev.covey.wire.v1.ServiceItem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Forwards the connections of this worker's instances from the virtual addresses of elastic clusters to their members.
 * The kernel tracks each connection, so a change of members affects only new ones. Not thread-safe.
 */
public final class ServiceReconciler implements StepLoop.Step {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final String node;
    private final DesiredState desired;
    private final NftablesTable table;
    private final StatusReporter report;

    /** Creates a reconciler for the node with this id. */
    public ServiceReconciler(String node, DesiredState desired, HostPrograms programs, StatusReporter report) {
        this.node = node;
        this.desired = desired;
        this.table = new NftablesTable(BridgeNames.name(node, "") + "-services", programs);
        this.report = report;
    }

    @Override
    public Duration step(long now) {
        List<SegmentItem> segments = NetworkReconciler.segments(desired).stream()
                .filter(segment -> segment.getServicesCount() > 0)
                .toList();
        List<String> warnings = new ArrayList<>();
        try {
            table.apply(segments.isEmpty() ? "" : rules(segments), now);
            for (SegmentItem segment : segments) {
                enableHairpin(bridge(segment));
            }
        } catch (IOException e) {
            warnings.add("Instances on this worker cannot reach elastic clusters by name: " + e.getMessage());
        }
        report.warnings("services", warnings);
        return segments.isEmpty() ? IDLE : POLL_INTERVAL;
    }

    private String bridge(SegmentItem segment) {
        return BridgeNames.name(node, segment.getNetwork());
    }

    /**
     * A member on the client's own bridge would answer it directly and from the wrong address, so such connections come
     * from the gateway. What no rule has forwarded is refused at once.
     */
    private String rules(List<SegmentItem> segments) {
        StringBuilder forwarded = new StringBuilder();
        StringBuilder masqueraded = new StringBuilder();
        for (SegmentItem segment : segments) {
            segment.getServicesList().stream()
                    .filter(service -> service.getMembersCount() > 0)
                    .forEach(service -> forwarded.append(forwarding(segment, service)));
            masqueraded.append("oifname \"%s\" ct original ip daddr %s masquerade\n"
                    .formatted(bridge(segment), NetworkNames.SERVICE_RANGE));
        }
        return """
        chain incoming {
        type nat hook prerouting priority -102; policy accept;
        %1$s}
        chain outgoing {
        type nat hook postrouting priority 98; policy accept;
        %2$s}
        chain forward {
        type filter hook forward priority -11; policy accept;
        iifname "cvy-*" ip daddr %3$s meta l4proto tcp reject with tcp reset
        iifname "cvy-*" ip daddr %3$s reject
        }
        """.formatted(forwarded, masqueraded, NetworkNames.SERVICE_RANGE);
    }

    /** The choice is random, because every worker's counter would start at the same member after each change. */
    private static String forwarding(SegmentItem segment, ServiceItem service) {
        String members = IntStream.range(0, service.getMembersCount())
                .mapToObj(index -> index + " : " + service.getMembers(index))
                .collect(Collectors.joining(", "));
        return "iifname \"cvy-*\" ip saddr %s ip daddr %s dnat ip to numgen random mod %d map { %s }\n"
                .formatted(segment.getRange(), service.getAddress(), service.getMembersCount(), members);
    }

    /** Lets a member reach itself by its cluster's name: a bridge does not otherwise send a frame back to its port. */
    private static void enableHairpin(String bridge) throws IOException {
        File[] ports = Path.of("/sys/class/net", bridge, "brif").toFile().listFiles();
        for (File port : Objects.requireNonNullElse(ports, new File[0])) {
            Path mode = port.toPath().resolve("hairpin_mode");
            try {
                if (KernelFiles.read(mode).strip().equals("0")) {
                    Files.writeString(mode, "1");
                }
            } catch (NoSuchFileException e) {
                // The container has just stopped.
            }
        }
    }
}
