package dev.covey.master.vpn.probes;

import dev.covey.model.Sha256Digests;
import dev.covey.wire.v1.ProbeOutcome;
import dev.covey.wire.v1.ProbeReport;
import dev.covey.wire.v1.ProbeRequest;
import dev.covey.wire.v1.ProbeTarget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One round of probes: which worker probes which inbound, and what the results show. Only full probes count towards a
 * verdict. Quick checks decide which inbounds get full probes in the next round. For one thread.
 */
public final class InboundProbeRound {

    private static final int WITNESSES_PER_INBOUND = 5;
    private static final int MIN_AGREEING_WITNESSES = 2;
    private static final int MAX_TARGETS_PER_WORKER = 256;
    /** Each worker runs full probes once in so many rounds, for the faults that a quick check cannot see. */
    private static final int ROUNDS_BETWEEN_FULL_PROBES = 60;

    private final long number;
    private final List<ProbedInbound> inbounds;
    private final Map<String, List<ProbedInbound>> assigned = new TreeMap<>();
    /** The workers that run full probes, of all their targets: that shows whether they are credible. */
    private final Set<String> probingFully = new HashSet<>();
    /** The one witness that makes the quick check, by inbound id. */
    private final Map<String, String> onDuty = new HashMap<>();

    /** By inbound id, then by the id of the node that probed it. */
    private final Map<String, Map<String, ProbeOutcome>> outcomes = new HashMap<>();

    /**
     * Assigns each inbound to its own worker and to the next workers on a hash ring. The ring has one worker for each
     * public address, because workers that share one are not independent.
     *
     * @param workers public addresses of the workers that can probe, by node id
     * @param behindSameNat tests two node ids; such workers may be unable to reach each other's public address although
     *     users do
     */
    public InboundProbeRound(
            long number,
            List<ProbedInbound> inbounds,
            Map<String, String> workers,
            BiPredicate<String, String> behindSameNat) {
        this.number = number;
        this.inbounds = List.copyOf(inbounds);
        NavigableMap<String, String> ring = new TreeMap<>();
        new TreeMap<>(workers).forEach((node, address) -> ring.putIfAbsent(Sha256Digests.hex(address), node));
        inbounds.stream()
                .filter(inbound -> workers.containsKey(inbound.node()))
                .forEach(inbound -> assign(inbound.node(), inbound));
        for (ProbedInbound inbound : inbounds) {
            String position = Sha256Digests.hex(inbound.target().getHost());
            List<String> neighbors = Stream.of(ring.tailMap(position, false), ring.headMap(position, false))
                    .flatMap(part -> part.entrySet().stream())
                    .map(Map.Entry::getValue)
                    .filter(witness -> !behindSameNat.test(witness, inbound.node()))
                    .limit(WITNESSES_PER_INBOUND)
                    .toList();
            List<String> witnesses = inbound.previousHop().map(List::of).orElse(neighbors);
            witnesses.forEach(witness -> assign(witness, inbound));
            if (!witnesses.isEmpty()) {
                onDuty.put(inbound.id(), witnesses.get(Math.floorMod(number, witnesses.size())));
            }
        }
        assigned.forEach((node, targets) -> {
            boolean due = Math.floorMod(number + node.hashCode(), ROUNDS_BETWEEN_FULL_PROBES) == 0;
            if (due || targets.stream().anyMatch(ProbedInbound::inDoubt)) {
                probingFully.add(node);
            } else {
                targets.removeIf(inbound -> !node.equals(inbound.node()) && !node.equals(onDuty.get(inbound.id())));
            }
        });
    }

    private void assign(String node, ProbedInbound inbound) {
        List<ProbedInbound> targets = assigned.computeIfAbsent(node, _ -> new ArrayList<>());
        if (targets.size() < MAX_TARGETS_PER_WORKER) {
            targets.add(inbound);
        }
    }

    /** What to ask of a node; empty if it has nothing to probe. */
    public Optional<ProbeRequest> request(String node) {
        ProbeRequest.Builder request = ProbeRequest.newBuilder().setRound(number);
        for (ProbedInbound inbound : targets(node)) {
            ProbeTarget.Builder target =
                    inbound.target().toBuilder().setOwn(inbound.node().equals(node));
            request.addTargets(probingFully.contains(node) ? target : withoutKeys(target));
        }
        return request.getTargetsCount() == 0 ? Optional.empty() : Optional.of(request.build());
    }

    private static ProbeTarget.Builder withoutKeys(ProbeTarget.Builder target) {
        if (target.hasEndpoint()) {
            target.getEndpointBuilder().clearPublicKey().clearShortId().clearPinnedCertificate();
        }
        return target.clearCredential().clearPublicKey().clearShortId();
    }

    /** Records a node's answers, ignoring other rounds and inbounds that it was not asked about. */
    public void record(String node, ProbeReport report) {
        if (report.getRound() != number) {
            return;
        }
        for (ProbedInbound inbound : targets(node)) {
            outcomes.computeIfAbsent(inbound.id(), _ -> new HashMap<>())
                    .put(node, report.getOutcomesOrDefault(inbound.id(), ProbeOutcome.NOT_PROBED));
        }
    }

    /** Returns whether a node's answers to this round include inbounds that it was not asked about. */
    boolean hasUnasked(String node, ProbeReport report) {
        return report.getRound() == number
                && report.getOutcomesCount()
                        > targets(node).stream()
                                .filter(inbound -> report.containsOutcomes(inbound.id()))
                                .count();
    }

    /** The ids of the inbounds that failed a probe or a quick check, or lack the answer to one. */
    Set<String> doubts() {
        return inbounds.stream()
                .filter(inbound -> isWorkerSilent(inbound)
                        || !answers(inbound).containsKey(onDuty.getOrDefault(inbound.id(), inbound.node()))
                        || answers(inbound).containsValue(ProbeOutcome.FAILED)
                        || answers(inbound).containsValue(ProbeOutcome.SITE_DOWN))
                .map(ProbedInbound::id)
                .collect(Collectors.toSet());
    }

    /** The verdict that this round alone suggests for each inbound that was in doubt. */
    Map<ProbedInbound, ProbeVerdict> findings() {
        Set<String> credible =
                assigned.keySet().stream().filter(this::isCredible).collect(Collectors.toSet());
        Map<ProbedInbound, ProbeVerdict> findings = new LinkedHashMap<>();
        inbounds.stream()
                .filter(ProbedInbound::inDoubt)
                .forEach(inbound -> findings.put(inbound, finding(inbound, credible)));
        return findings;
    }

    /**
     * A witness that loses half of its servers probably has a fault of its own. A single lost server never discredits
     * it: among three workers, that is already half.
     */
    private boolean isCredible(String witness) {
        Map<String, Boolean> reached = new HashMap<>();
        for (ProbedInbound inbound : targets(witness)) {
            ProbeOutcome outcome = outcome(inbound, witness);
            boolean passed = outcome == ProbeOutcome.PASSED;
            boolean lost = outcome == ProbeOutcome.FAILED && !isFailureExpected(inbound);
            if ((passed || lost) && !inbound.node().equals(witness)) {
                reached.merge(inbound.target().getHost(), passed, Boolean::logicalOr);
            }
        }
        int lostServers = Collections.frequency(reached.values(), false);
        return lostServers <= 1 || 2 * lostServers < reached.size();
    }

    private boolean isFailureExpected(ProbedInbound inbound) {
        return inbound.verdict().withdraws()
                || isWorkerSilent(inbound)
                || outcome(inbound, inbound.node()) == ProbeOutcome.SITE_DOWN;
    }

    private ProbeVerdict finding(ProbedInbound inbound, Set<String> credible) {
        int passes = witnesses(inbound, ProbeOutcome.PASSED).size();
        if (isWorkerSilent(inbound)) {
            // It is down, restarting, or too old to admit the probe user: failures prove nothing.
            ProbeVerdict found = passes > 0 ? ProbeVerdict.SERVING_SILENTLY : ProbeVerdict.HEALTHY;
            return inbound.verdict().withdraws() ? inbound.verdict() : found;
        }
        ProbeOutcome own = outcome(inbound, inbound.node());
        if (own == ProbeOutcome.SITE_DOWN && passes == 0) {
            return ProbeVerdict.MASQUERADE_DOWN;
        }
        List<String> failing = witnesses(inbound, ProbeOutcome.FAILED);
        long failures = failing.stream().filter(credible::contains).count();
        // A hop has one client, and is of no use if that cannot reach it, whoever is at fault.
        boolean cutOff = inbound.previousHop().filter(failing::contains).isPresent();
        if (cutOff || (failures >= MIN_AGREEING_WITNESSES && failures > passes)) {
            return ProbeVerdict.UNREACHABLE;
        }
        if (passes > failures || (failing.isEmpty() && own == ProbeOutcome.PASSED)) {
            return ProbeVerdict.HEALTHY;
        }
        boolean noEvidence = failing.isEmpty() && own != ProbeOutcome.FAILED;
        return noEvidence || inbound.verdict() == ProbeVerdict.UNREACHABLE ? inbound.verdict() : ProbeVerdict.SUSPECT;
    }

    private List<String> witnesses(ProbedInbound inbound, ProbeOutcome outcome) {
        return answers(inbound).keySet().stream()
                .filter(node -> !node.equals(inbound.node()) && outcome(inbound, node) == outcome)
                .toList();
    }

    private boolean isWorkerSilent(ProbedInbound inbound) {
        return !answers(inbound).containsKey(inbound.node());
    }

    private ProbeOutcome outcome(ProbedInbound inbound, String node) {
        return answers(inbound).getOrDefault(node, ProbeOutcome.NOT_PROBED);
    }

    private Map<String, ProbeOutcome> answers(ProbedInbound inbound) {
        return outcomes.getOrDefault(inbound.id(), Map.of());
    }

    private List<ProbedInbound> targets(String node) {
        return assigned.getOrDefault(node, List.of());
    }
}
