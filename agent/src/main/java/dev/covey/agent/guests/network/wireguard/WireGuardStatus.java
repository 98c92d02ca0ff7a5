package dev.covey.agent.guests.network.wireguard;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A snapshot of a tunnel device's settings and handshakes.
 *
 * @param publicKey in base64
 * @param addresses the addresses and networks that each peer may use, by its key
 * @param handshakes the time of each peer's last handshake, by its endpoint; the epoch if there was none
 * @param transfers by the key of each peer
 */
record WireGuardStatus(
        String publicKey,
        int port,
        Map<String, Set<String>> addresses,
        Map<String, Instant> handshakes,
        Map<String, Transfer> transfers) {
    /** The bytes that have come from a peer, and gone to it. */
    record Transfer(long received, long sent) {}

    /** Reads the output of {@code wg show dump} (wg(8)): one line for the device, and one for each peer. */
    static WireGuardStatus read(HostPrograms programs, String name) throws IOException {
        List<String[]> lines = programs.output("wg", "show", name, "dump")
                .lines()
                .map(line -> line.split("\t", -1))
                .toList();
        String[] device = lines.stream()
                .filter(fields -> fields.length == 4)
                .findFirst()
                .orElseThrow(() -> new IOException("wg does not show the tunnel."));
        Map<String, Set<String>> addresses = new HashMap<>();
        Map<String, Instant> handshakes = new TreeMap<>();
        Map<String, Transfer> transfers = new HashMap<>();
        lines.stream().filter(fields -> fields.length == 8).forEach(peer -> {
            addresses.put(peer[0], addresses(peer[3]));
            handshakes.put(peer[2], Instant.ofEpochSecond(Long.parseLong(peer[4])));
            transfers.put(peer[0], new Transfer(Long.parseLong(peer[5]), Long.parseLong(peer[6])));
        });
        return new WireGuardStatus(device[1], Integer.parseInt(device[2]), addresses, handshakes, transfers);
    }

    private static Set<String> addresses(String allowed) {
        return Stream.of(allowed.split(",", -1))
                .filter(each -> !each.equals("(none)"))
                .map(each -> each.replaceFirst("/32$", ""))
                .collect(Collectors.toSet());
    }
}
