package dev.covey.agent.guests.network.wireguard;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Finds the peers that leave what is sent to them unanswered. WireGuard answers data within ten seconds, and a
 * handshake at once (section 6.5 of its whitepaper). For one thread.
 */
final class PeerSilence {
    /** Keepalives get no answer. Those between two handshakes, and one handshake, have fewer bytes than this. */
    private static final long KEEPALIVE_BYTES = 320;

    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(15);

    /** A peer's counters when it last answered, and since when it owes an answer. */
    private record LastAnswer(WireGuardStatus.Transfer transfer, OptionalLong owedSince) {}

    private final Map<String, LastAnswer> answers = new HashMap<>();

    /**
     * Takes the counters by the peers' keys, and returns the keys of the silent ones. {@code now} is monotonic
     * nanoseconds.
     */
    List<String> observe(Map<String, WireGuardStatus.Transfer> transfers, long now) {
        answers.keySet().retainAll(transfers.keySet());
        transfers.forEach((key, transfer) -> {
            LastAnswer last = answers.get(key);
            if (last == null || last.transfer.received() != transfer.received()) {
                answers.put(key, new LastAnswer(transfer, OptionalLong.empty()));
            } else if (last.owedSince.isEmpty() && transfer.sent() - last.transfer.sent() > KEEPALIVE_BYTES) {
                answers.put(key, new LastAnswer(last.transfer, OptionalLong.of(now)));
            }
        });
        return answers.entrySet().stream()
                .filter(each -> now - each.getValue().owedSince.orElse(now) >= ANSWER_WITHIN.toNanos())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
