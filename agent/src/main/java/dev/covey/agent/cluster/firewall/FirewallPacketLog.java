package dev.covey.agent.cluster.firewall;

import dev.covey.agent.platform.host.NetfilterLogSocket;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.FirewallRule;
import dev.covey.wire.v1.FirewallRuleset;
import dev.covey.wire.v1.LoggedPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the addresses and ports of the most recently logged packets in memory. Thread-safe. */
final class FirewallPacketLog {
    private static final Logger LOG = LoggerFactory.getLogger(FirewallPacketLog.class);
    private static final int MAX_ENTRIES = 1000;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Set<Integer> PROTOCOLS_WITH_PORTS = Set.of(6, 17, 132);

    private final int group;
    private final LongSupplier clusterMillis;
    private final TaskRunner tasks;
    private final Deque<LoggedPacket> entries = new ArrayDeque<>();
    private final Map<String, FirewallRule> rules = new HashMap<>();
    private boolean reading;

    FirewallPacketLog(int group, LongSupplier clusterMillis, TaskRunner tasks) {
        this.group = group;
        this.clusterMillis = clusterMillis;
        this.tasks = tasks;
    }

    /** Collects what these rules log. */
    synchronized void follow(FirewallRuleset ruleset) {
        rules.clear();
        ruleset.getRulesList().stream().filter(FirewallRule::getLog).forEach(rule -> rules.put(rule.getId(), rule));
        if (!reading && !rules.isEmpty()) {
            reading = true;
            tasks.execute(this::read);
        }
    }

    synchronized void stop() {
        rules.clear();
    }

    synchronized List<LoggedPacket> entries() {
        return List.copyOf(entries);
    }

    private void read() {
        while (continueReading()) {
            try (NetfilterLogSocket socket = new NetfilterLogSocket(group)) {
                while (isWanted()) {
                    socket.drain(this::add);
                    TaskRunner.pause(POLL_INTERVAL);
                }
            } catch (IOException e) {
                LOG.debug("reopening the packet log, which may have overflowed", e);
                TaskRunner.pause(POLL_INTERVAL);
            }
        }
    }

    private synchronized boolean isWanted() {
        return !rules.isEmpty() && !Thread.currentThread().isInterrupted();
    }

    private synchronized boolean continueReading() {
        reading = isWanted();
        return reading;
    }

    private synchronized void add(String ruleId, ByteBuffer packet) {
        FirewallRule rule = rules.get(ruleId);
        if (rule == null) {
            return;
        }
        String origin = "[" + rule.getSection() + "] " + rule.getText();
        decode(packet)
                .map(entry -> entry.setAtMillis(clusterMillis.getAsLong()))
                .map(entry -> entry.setAction(rule.getAction()).setRule(origin).build())
                .ifPresent(entries::add);
        if (entries.size() > MAX_ENTRIES) {
            entries.removeFirst();
        }
    }

    /** Reads an IPv4 (RFC 791) or IPv6 (RFC 8200) header; empty if it is truncated. */
    private static Optional<LoggedPacket.Builder> decode(ByteBuffer packet) {
        try {
            boolean v4 = packet.get(0) >> 4 == 4;
            int protocol = Byte.toUnsignedInt(packet.get(v4 ? 9 : 6));
            int transport = v4 ? (packet.get(0) & 0xf) * 4 : 40;
            byte[] address = new byte[v4 ? 4 : 16];
            packet.position(v4 ? 12 : 8);
            List<String> ends = new ArrayList<>();
            for (int portOffset : List.of(transport, transport + 2)) {
                packet.get(address);
                String host = InetAddress.getByAddress(address).getHostAddress();
                int port = PROTOCOLS_WITH_PORTS.contains(protocol) ? packet.getChar(portOffset) : 0;
                ends.add(port == 0 ? host : new HostPort(host, port).toString());
            }
            return Optional.of(LoggedPacket.newBuilder()
                    .setProtocol(protocol)
                    .setSource(ends.getFirst())
                    .setDestination(ends.getLast()));
        } catch (UnknownHostException | RuntimeException e) {
            return Optional.empty();
        }
    }
}
