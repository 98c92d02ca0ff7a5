package dev.covey.master.vpn.probes;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Changes a verdict only after three consecutive rounds have contradicted it. Streaks are kept in memory: a new active
 * master starts them again from the stored verdicts. For one thread.
 */
public final class ProbeHysteresis {

    private static final int ROUNDS = 3;

    /** Rounds add up if they agree on whether to withdraw, even for different reasons. */
    private record Streak(boolean withdraws, int rounds) {}

    private Map<String, Streak> streaks = Map.of();
    /** Inbounds whose first doubt arose in the last round, which counts towards whatever full probes then find. */
    private Set<String> newDoubts = Set.of();

    /** Evaluates a finished round and returns the verdicts that change, by inbound id. */
    public Map<String, ProbeVerdict> advance(InboundProbeRound round) {
        Map<String, ProbeVerdict> changed = new TreeMap<>();
        Map<String, Streak> next = new HashMap<>();
        Map<ProbedInbound, ProbeVerdict> findings = round.findings();
        findings.forEach((inbound, found) -> {
            if (found == inbound.verdict()) {
                return;
            }
            Streak streak = extended(inbound.id(), found.withdraws());
            if (streak.rounds() >= ROUNDS) {
                changed.put(inbound.id(), found);
            } else {
                next.put(inbound.id(), streak);
            }
        });
        streaks = next;
        newDoubts = new HashSet<>(round.doubts());
        findings.keySet().forEach(inbound -> newDoubts.remove(inbound.id()));
        return changed;
    }

    private Streak extended(String inbound, boolean withdraws) {
        Streak before = newDoubts.contains(inbound) ? new Streak(withdraws, 1) : streaks.get(inbound);
        return new Streak(withdraws, before != null && before.withdraws() == withdraws ? before.rounds() + 1 : 1);
    }
}
