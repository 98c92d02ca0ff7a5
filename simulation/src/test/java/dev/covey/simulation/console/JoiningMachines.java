package dev.covey.simulation.console;

import dev.covey.master.cluster.membership.join.JoinCandidate;
import dev.covey.master.cluster.membership.join.JoinNode;
import dev.covey.master.cluster.membership.join.RequestJoinApproval;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.pki.join.JoinAttempt;
import dev.covey.pki.join.JoinString;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.time.Clock;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.time.NodeClock;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Turns new machines into nodes. Call it under the simulation's lock. */
final class JoiningMachines {

    private static final Duration BOOT = Duration.ofSeconds(1);

    /**
     * A machine that runs the join command.
     *
     * @param name may be empty
     * @param from its IP address
     */
    record Machine(String joinString, String id, String name, String from) {}

    private final ClusterSimulation simulation;
    private final Clock clock;
    private final IdGenerator ids = new SeededIdGenerator(2);
    private final CommandRunner commands;

    JoiningMachines(ClusterSimulation simulation, String master, Store store) {
        this.simulation = simulation;
        this.clock = simulation.machine(master).clock();
        this.commands = new CommandRunner(store, clock, ids, new ResourceCache());
    }

    /** Tries once to join. Returns {@code joined}, or the code of the refusal. */
    String join(Machine machine) {
        JoinString string = JoinString.parse(machine.joinString());
        var attempt = new JoinAttempt(string.secret(), InetAddress.ofLiteral(machine.from()), string.roles());
        JoinCandidate candidate = candidate(machine.id(), machine.name(), string.roles());
        Optional<String> refusal = run(new JoinNode(string.secretId(), attempt, candidate));
        if (refusal.isEmpty()) {
            start(candidate);
            return "joined";
        }
        return refusal.get().equals("approval_awaited")
                ? run(new RequestJoinApproval(string.secretId(), attempt, candidate))
                        .orElse(refusal.get())
                : refusal.get();
    }

    /** Adds a worker without a join string. */
    void addWorker(String id, String name) {
        JoinCandidate candidate = candidate(id, name, Set.of(NodeRole.WORKER));
        ResourceMeta meta = ResourceMeta.first(id, name, clock.instant());
        simulation.seed().commit(simulation.draft().create(meta, candidate.spec()));
        start(candidate);
    }

    private Optional<String> run(Command command) {
        var key = new IdempotencyKey(ids.id(), new byte[0]);
        return commands.run(new CommandActor("join", AccessRole.ADMIN), key, command)
                .handle((_, failure) -> Optional.ofNullable(failure)
                        .map(thrown -> EffectExecutor.problem(thrown).code()))
                .toCompletableFuture()
                .join();
    }

    private void start(JoinCandidate candidate) {
        String id = candidate.id();
        simulation.addMachine(id, Collections.min(candidate.roles()));
        NodeClock own = simulation.machine(id).clock();
        own.step(Duration.between(own.instant(), clock.instant()));
        simulation.network().agenda().after(BOOT, id, () -> simulation.startNode(id));
    }

    private static JoinCandidate candidate(String id, String name, Set<NodeRole> roles) {
        String host = id + ".example";
        List<NodeLink> links = List.of(new NodeLink(0, host, 0));
        NodePorts ports = NodePorts.at(NodePorts.DEFAULT_BASE);
        return new JoinCandidate(id, name, roles, "", links, host, ports, ResourceSeeder.pin(id), false);
    }
}
