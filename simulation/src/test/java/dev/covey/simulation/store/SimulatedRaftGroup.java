package dev.covey.simulation.store;

import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.quorum.VotingRole;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.LeaderClaim;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.memory.MemoryCluster;
import dev.covey.simulation.network.SimulatedNetwork;
import dev.covey.simulation.time.VirtualTimeScheduler;
import dev.covey.simulation.trace.SimulationTrace;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The group of masters: who can reach a majority, and who leads. A leader that cannot be reached is replaced after a
 * while; until it is reached again it does not know. For one thread.
 */
public final class SimulatedRaftGroup {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** How long a member that is back takes to be told what it missed. */
    private static final Duration NEWS = Duration.ofMillis(20);

    /** Whether a member's process runs. */
    @FunctionalInterface
    public interface Running {
        /** True unless it has ended or is frozen. */
        boolean runs(String member);
    }

    private final VirtualTimeScheduler scheduler;
    private final SimulatedNetwork network;
    private final SimulationTrace trace;
    private final EpochWriterChecker checker;
    private final Running running;
    private final Map<String, VotingRole> votingRoles = new TreeMap<>();

    private final Set<String> witnesses = new HashSet<>();
    private final ResourceCache cache = new ResourceCache();
    private final MemoryCluster cluster;
    private final Set<String> reached;
    private Optional<String> leader = Optional.empty();
    private InjectedBug bug = InjectedBug.NONE;
    private boolean waiting;
    private boolean begun;

    /** What a group lives in. */
    public record Surroundings(
            VirtualTimeScheduler scheduler,
            SimulatedNetwork network,
            SimulationTrace trace,
            EpochWriterChecker checker) {}

    /** A group whose members can all be reached; nobody leads. */
    public SimulatedRaftGroup(Surroundings in, List<String> members, Running running) {
        this.scheduler = in.scheduler();
        this.network = in.network();
        this.trace = in.trace();
        this.checker = in.checker();
        this.running = running;
        members.forEach(member -> votingRoles.put(member, VotingRole.VOTER));
        this.cluster = new MemoryCluster(members, Runnable::run);
        this.reached = new TreeSet<>(members);
    }

    /** The log, to play tricks on it. */
    public MemoryCluster cluster() {
        return cluster;
    }

    /** From now on masters that start write with a flaw. */
    public void plant(InjectedBug planted) {
        bug = planted;
    }

    InjectedBug flaw() {
        return bug;
    }

    /** Hands the lead over to a member, if it reaches a majority and does not lead already. */
    public void leadIfAble(String member) {
        boolean able = votes(member) && able().contains(member) && reached.contains(member);
        // The log does not reach the members that have only just returned.
        if (able && voters(reached) >= majority() && !leader.equals(Optional.of(member))) {
            lead(member);
        }
    }

    /** All members, by name. */
    public List<String> members() {
        return List.copyOf(votingRoles.keySet());
    }

    /** What a member may do; empty for who is none. */
    public Optional<VotingRole> votingRole(String name) {
        return Optional.ofNullable(votingRoles.get(name));
    }

    /** Who counts for a majority, by name. */
    public List<String> voters() {
        return votingRoles.keySet().stream().filter(this::votes).toList();
    }

    private boolean votes(String member) {
        return votingRoles.get(member) == VotingRole.VOTER;
    }

    private long voters(Set<String> among) {
        return among.stream().filter(this::votes).count();
    }

    private long majority() {
        return voters(votingRoles.keySet()) / 2 + 1;
    }

    /** A machine that may vote and never leads. */
    public void prepareWitness(String name) {
        witnesses.add(name);
        prepare(name);
    }

    /** A machine that may become a member: it has a copy of nothing. */
    public void prepare(String name) {
        cluster.add(name);
    }

    /** Whether a member is sent everything and has it. */
    public boolean caughtUp(String member) {
        return reached.contains(member);
    }

    /** Whether a member leads, and those whom it reaches let it decide. */
    public boolean decides(String member) {
        return leader.equals(Optional.of(member)) && isLed();
    }

    /** Whether a machine runs, and it and another reach each other where they are known to be. */
    public boolean answers(String name, String to) {
        boolean known = name.equals(to) || (isKnown(name) && isKnown(to));
        return running.runs(name) && known && network.joined(name, to);
    }

    private boolean isKnown(String member) {
        return addresses(member).stream().anyMatch(a -> a.host().equals(network.host(member)));
    }

    /** Where the others look for a member: at the links in the newest copy of the database. */
    List<HostPort> addresses(String member) {
        String newest = Collections.max(votingRoles.keySet(), Comparator.comparingLong(this::position));
        int port = NodePorts.at(NodePorts.DEFAULT_BASE).raft();
        return new Resources(cluster.store(newest).view(), cache)
                .get(CoreKinds.NODE, member)
                .map(node -> node.spec().peerAddresses())
                .orElse(List.of(new HostPort(member + ".example", port)));
    }

    /** Seats a member again, or for the first time. */
    public void votingRole(String name, VotingRole role) {
        votingRoles.put(name, role);
        trace.say("masters", name + " is a " + role.name().toLowerCase(Locale.ROOT));
        reseated();
    }

    /** Takes a member out. */
    public void unseat(String name) {
        votingRoles.remove(name);
        reached.remove(name);
        cluster.cut(name);
        trace.say("masters", name + " is out");
        reseated();
    }

    private void reseated() {
        cluster.vote(votingRoles.keySet().stream().filter(this::votes).collect(Collectors.toSet()));
        review();
    }

    /** The agenda on which changes of seats take their time. */
    VirtualTimeScheduler agenda() {
        return scheduler;
    }

    /** Who leads, as an observer outside knows. */
    public Optional<String> leader() {
        return leader;
    }

    /** The members that reach a majority, themselves included; empty if none does. */
    private Set<String> able() {
        Set<String> able = new TreeSet<>();
        for (String member : votingRoles.keySet()) {
            if (running.runs(member) && peers(member) >= majority()) {
                able.add(member);
            }
        }
        return voters(able) >= majority() ? able : Set.of();
    }

    private long peers(String member) {
        return votingRoles.keySet().stream()
                .filter(this::votes)
                .filter(other -> answers(other, member))
                .count();
    }

    /** Whom the log reaches: a majority, or else one that learns that it is alone. */
    private Set<String> target() {
        Set<String> able = able();
        if (!able.isEmpty()) {
            return able;
        }
        return Stream.concat(leader.stream(), votingRoles.keySet().stream())
                .filter(running::runs)
                .limit(1)
                .collect(Collectors.toSet());
    }

    /** Everybody runs now; from here on the group follows what changes. */
    public void begin() {
        begun = true;
        network.onChange(this::review);
        // A changed address takes effect with its row.
        for (String member : members()) {
            Store store = cluster.store(member);
            store.watch(
                    store.view().revision(),
                    Key.specPrefix(CoreKinds.NODE),
                    _ -> scheduler.after(NEWS, "masters", this::review));
        }
    }

    /** Something changed: who is cut off is so at once, who is back learns of it a little later. */
    public void review() {
        if (!begun) {
            return;
        }
        Set<String> target = target();
        for (String member : votingRoles.keySet()) {
            if (!target.contains(member) && reached.remove(member)) {
                cluster.cut(member);
            }
        }
        scheduler.after(NEWS, "masters", this::welcome);
        await();
    }

    /** Who is back learns from a majority; one that is alone has only what it had. */
    private void welcome() {
        Set<String> able = able();
        for (String member : new TreeSet<>(target())) {
            boolean notified = able.contains(member) || hasMissedNothing(member);
            if (notified && reached.add(member)) {
                cluster.heal(member);
            }
        }
    }

    private boolean hasMissedNothing(String member) {
        return votingRoles.keySet().stream().allMatch(other -> position(other) <= position(member));
    }

    private long position(String member) {
        return cluster.state(member).revision();
    }

    private boolean isLed() {
        Set<String> able = able();
        return leader.filter(able::contains).isPresent();
    }

    private void await() {
        if (!waiting && !isLed()) {
            waiting = true;
            scheduler.after(TIMEOUT, "masters", this::elect);
        }
    }

    private void elect() {
        waiting = false;
        welcome();
        Set<String> able = able();
        if (able.isEmpty()) {
            giveUp();
        } else if (!isLed()) {
            next(able).ifPresentOrElse(this::lead, this::giveUp);
        }
    }

    /** The next one by name after the last leader. */
    private Optional<String> next(Set<String> able) {
        List<String> masters = able.stream()
                .filter(this::votes)
                .filter(m -> !witnesses.contains(m))
                .toList();
        return masters.stream()
                .filter(m -> leader.isEmpty() || m.compareTo(leader.get()) > 0)
                .findFirst()
                .or(() -> masters.stream().findFirst());
    }

    private void giveUp() {
        if (leader.isPresent()) {
            trace.say("masters", "nobody reaches a majority: nobody leads");
            leader = Optional.empty();
            cluster.depose();
        }
    }

    /** Makes a member lead that reaches a majority. */
    public void lead(String member) {
        leader = Optional.of(member);
        cluster.elect(member);
        LeaderClaim claim = LeaderClaim.of(cluster.state(member)).orElseThrow();
        checker.claimed(claim.epoch(), cluster.store(member).view().revision());
        trace.say("masters", member + " leads, epoch " + claim.epoch());
    }

    /** Begins a new incarnation, as a restore does, and has the leader lead in it. */
    public void renew(long incarnation) {
        String member = leader.orElseThrow();
        for (long at = cluster.store(member).view().incarnation(); at < incarnation; at++) {
            cluster.renew();
        }
        lead(member);
    }

    /** A member goes on alone with a state once it runs; the others are members no more. */
    public void goOnAlone(String member, KeySpace state) {
        votingRoles.clear();
        votingRoles.put(member, VotingRole.VOTER);
        reached.retainAll(Set.of(member));
        reached.add(member);
        leader = Optional.empty();
        cluster.forceRecovery(member, state);
        trace.say("masters", member + " goes on alone");
        review();
    }

    /** A master's process begins again: it knows of no leader, whatever it was. */
    public void restarted(String member) {
        if (begun) {
            leader = leader.filter(l -> !l.equals(member));
            cluster.restart(member);
        }
    }
}
