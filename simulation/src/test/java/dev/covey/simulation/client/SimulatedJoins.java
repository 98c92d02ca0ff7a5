package dev.covey.simulation.client;

import dev.covey.master.cluster.membership.join.CreateJoinString;
import dev.covey.master.cluster.membership.join.DecideJoin;
import dev.covey.master.cluster.membership.join.JoinCandidate;
import dev.covey.master.cluster.membership.join.JoinNode;
import dev.covey.master.cluster.membership.join.RequestJoinApproval;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringSpec.Admission;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.json.EnumNames;
import dev.covey.pki.join.JoinAttempt;
import dev.covey.pki.join.JoinSecret;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.simulation.time.NodeClock;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Join strings, and the machines that come with them. For one thread. */
final class SimulatedJoins {

    private static final String EVERYBODY = "everybody";
    private static final Duration VALID = Duration.ofDays(10);

    private final Map<String, Ticket> tickets = new HashMap<>();
    private final JoinSecret common;

    /** A join string as a machine has it. */
    private record Ticket(String id, JoinSecret secret) {}

    SimulatedJoins(IdGenerator ids) {
        this.common = JoinSecret.generate(ids::secret);
    }

    /** Writes the join string with which machines come in that name none. */
    void allow(ResourceSeeder seed) {
        if (tickets.putIfAbsent(EVERYBODY, new Ticket(EVERYBODY, common)) == null) {
            seed.create(
                    EVERYBODY,
                    JoinStringSpec.withoutApproval(
                            Set.of(NodeRole.values()), common.hash(), NodeClock.BEGINNING.plus(VALID), 1000, ""));
        }
    }

    /** {@code create NAME as ROLE uses N lasting TIME [approved]}. */
    static Command create(ScriptLine line) {
        return new CreateJoinString(
                roles(line),
                ScriptLine.duration(line.after("lasting").orElseThrow()),
                line.after("uses").map(Integer::parseInt).orElse(1),
                "",
                line.has("approved") ? Admission.APPROVED : Admission.AT_ONCE,
                NodePurpose.ALL);
    }

    /** Who asked for a join string has it now. */
    void made(String name, CommandResult result) {
        result.secret()
                .map(JoinSecret::parse)
                .ifPresent(secret -> tickets.put(name, new Ticket(result.key().id(), secret)));
    }

    /** {@code join NAME [as ROLE] [with STRING]}. */
    Command join(ScriptLine line) {
        return new JoinNode(ticket(line).id(), attempt(line), joiner(line));
    }

    /** {@code ask NAME [as ROLE] with STRING}. */
    Command ask(ScriptLine line) {
        return new RequestJoinApproval(ticket(line).id(), attempt(line), joiner(line));
    }

    /** {@code approve NAME with STRING}. */
    Command approve(ScriptLine line) {
        return new DecideJoin(ticket(line).id(), line.at(2), true);
    }

    private Ticket ticket(ScriptLine line) {
        String name = line.after("with").orElse(EVERYBODY);
        return Objects.requireNonNull(tickets.get(name), name);
    }

    private JoinAttempt attempt(ScriptLine line) {
        return new JoinAttempt(ticket(line).secret(), InetAddress.getLoopbackAddress(), roles(line));
    }

    private static Set<NodeRole> roles(ScriptLine line) {
        NodeRole role = line.after("as")
                .map(word -> EnumNames.parse("role", word, NodeRole.class))
                .orElse(NodeRole.WORKER);
        return role == NodeRole.OBSERVER ? Set.of(role, NodeRole.MASTER) : Set.of(role);
    }

    private static JoinCandidate joiner(ScriptLine line) {
        String name = line.at(2);
        return new JoinCandidate(
                name,
                name,
                roles(line),
                "",
                List.of(new NodeLink(0, name + ".example", 0)),
                name + ".example",
                NodePorts.at(NodePorts.DEFAULT_BASE),
                ResourceSeeder.pin(name),
                false);
    }
}
