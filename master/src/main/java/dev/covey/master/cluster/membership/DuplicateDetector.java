package dev.covey.master.cluster.membership;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.EventLimiter;
import dev.covey.model.Resource;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostLiterals;
import dev.covey.wire.RefusalCodes;
import dev.covey.wire.v1.Register;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Arbitrates between two agent processes that claim to be the same node. If the first process stops responding, the
 * second is a restart of the agent. If the first keeps responding, one of them runs from a cloned disk. The machine
 * that has the node's address wins; otherwise the first process wins. Not thread-safe.
 */
final class DuplicateDetector {

    /** An agent ends its session by itself if it hears nothing from the master, and does so sooner than this. */
    private static final long SILENCE_NANOS = Duration.ofSeconds(3).toNanos();

    private static final int MAX_ADDRESSES = 64;
    private static final int MAX_RIVALS = 64;

    /** The process behind a session. */
    private static final class Claimant {
        String bootId = "";

        /** Whether the agent's machine has the address of one of the node's network links. */
        boolean hasNodeAddress;

        /** When other processes first registered as this node, by boot id. */
        private final LinkedHashMap<String, Long> rivals = new LinkedHashMap<>();

        /** Notes that another process registers as this node; returns when it first did. */
        long contestedSince(String otherBootId, long now) {
            if (rivals.size() > MAX_RIVALS) {
                rivals.pollFirstEntry();
            }
            return rivals.computeIfAbsent(otherBootId, _ -> now);
        }
    }

    private final DispatchContext context;
    private final EventLimiter events;

    DuplicateDetector(DispatchContext context) {
        this.context = context;
        this.events = new EventLimiter(context, 1);
    }

    /** Returns whether a new session may open; otherwise it refuses the session. */
    boolean admit(AgentSession session, Register register, Resource<NodeSpec, NodeStatus> node) {
        List<String> addresses = List.copyOf(register.getAddressesList()).stream()
                .limit(MAX_ADDRESSES)
                .toList();
        Claimant second = claimant(session);
        second.bootId = register.getBootId();
        second.hasNodeAddress =
                node.spec().links().stream().anyMatch(link -> addresses.contains(canonical(link.interfaceAddress())));
        AgentSession first =
                context.sessions().of(node.id()).filter(AgentSession::isOpen).orElse(null);
        if (first == null || claimant(first).bootId.equals(second.bootId) || yields(first, session)) {
            return true;
        }
        long since = claimant(first).contestedSince(second.bootId, context.now().getAsLong());
        if (first.heard() - since > SILENCE_NANOS) {
            refuseCopy(
                    session,
                    node,
                    ObservedNode.cut(addresses.isEmpty() ? session.caller().address() : String.join(", ", addresses)));
        } else {
            session.refuse("session_exists", "Another process of this node still has a session.", false, null);
        }
        return false;
    }

    private boolean yields(AgentSession first, AgentSession second) {
        return claimant(first).hasNodeAddress == claimant(second).hasNodeAddress
                ? context.now().getAsLong() - first.heard() > SILENCE_NANOS
                : claimant(second).hasNodeAddress;
    }

    private static String canonical(String host) {
        return HostLiterals.isAddress(host) ? InetAddress.ofLiteral(host).getHostAddress() : host;
    }

    private void refuseCopy(AgentSession copy, Resource<NodeSpec, NodeStatus> node, String address) {
        String message =
                "Node '%s' already runs on another machine; this one has a copy of its disk.".formatted(node.name());
        copy.refuse(RefusalCodes.DUPLICATE_NODE, message, false, null);
        String text =
                "A copy of the disk of node '%s' runs on %s and is refused. Run 'covey doctor' there to learn how to make it a separate node."
                        .formatted(node.name(), address);
        events.write(new EventSpec(
                EventSpec.Severity.WARNING,
                RefusalCodes.DUPLICATE_NODE,
                node.key().toString(),
                text));
    }

    private static Claimant claimant(AgentSession session) {
        return session.attachment(Claimant.class, Claimant::new);
    }
}
