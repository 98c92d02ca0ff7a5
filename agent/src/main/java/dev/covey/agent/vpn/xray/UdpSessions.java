package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disconnects the UDP sessions of Shadowsocks users. Such a session outlives the removal of its user, and all sessions
 * share one socket. This class therefore makes the kernel drop a session's packets until the core has forgotten the
 * session. Thread-safe.
 */
final class UdpSessions {

    private static final Logger LOG = LoggerFactory.getLogger(UdpSessions.class);

    private static final int MAX_SESSIONS = 20_000;

    /** The core ends a session after at most three idle minutes. */
    private static final Duration DROP_FOR = Duration.ofMinutes(4);

    private static final String TABLE = """
        table $table {
          set v4 { type ipv4_addr . inet_service . inet_service; flags timeout; }
          set v6 { type ipv6_addr . inet_service . inet_service; flags timeout; }
          chain input {
            type filter hook input priority 0;
            ip saddr . udp sport . udp dport @v4 drop
            ip6 saddr . udp sport . udp dport @v6 drop
          }
          chain output {
            type filter hook output priority 0;
            ip daddr . udp dport . udp sport @v4 drop
            ip6 daddr . udp dport . udp sport @v6 drop
          }
        }
        """;

    private record Session(InetSocketAddress client, int port) {}

    private final HostState host;
    private final ManagedDaemon core;
    private final Clock clock;
    private final LinkedHashMap<Session, UserConnections.Owner> open = new LinkedHashMap<>();

    /** When each session was disconnected, in monotonic nanoseconds. */
    private final Map<Session, Long> dropped = new HashMap<>();

    private final Set<Long> suspects = new HashSet<>();
    private boolean escaped;
    private @Nullable NftablesTable table;

    UdpSessions(HostState host, ManagedDaemon core, Clock clock) {
        this.host = host;
        this.core = core;
        this.clock = clock;
    }

    /** Records a session. The core does not report its end, so the oldest are forgotten. */
    synchronized void opened(InetSocketAddress client, int port, UserConnections.Owner owner) {
        open.putLast(new Session(client, port), owner);
        if (open.size() > MAX_SESSIONS) {
            open.pollFirstEntry();
        }
    }

    /** Disconnects the known sessions of these users; returns false if the kernel cannot. */
    synchronized boolean cut(String inbound, Collection<Long> users) {
        Set<Long> numbers = Set.copyOf(users);
        Map<Session, Long> found = new HashMap<>();
        open.forEach((session, owner) -> {
            if (owner.inbound().equals(inbound) && numbers.contains(owner.user())) {
                found.put(session, clock.nanos());
            }
        });
        open.keySet().removeAll(found.keySet());
        dropped.putAll(found);
        return found.isEmpty() || install();
    }

    /** Notes removed users whose traffic goes on, perhaps in a session that is not known here. Each counts once. */
    synchronized void suspect(Collection<Long> users) {
        escaped |= suspects.addAll(users);
    }

    /** Forgets the suspicion against users who have access again. */
    synchronized void admit(Collection<Long> users) {
        suspects.removeAll(users);
    }

    /** Returns whether, since the last call, there was a session that only a new listener can end. */
    synchronized boolean takeEscaped() {
        boolean was = escaped;
        escaped = false;
        return was;
    }

    private boolean install() {
        dropped.values().removeIf(cut -> secondsLeft(cut) < 2);
        try {
            String name = table(core);
            if (table == null) {
                table = new NftablesTable(host, name);
            }
            Map<Session, Long> sessions = Map.copyOf(dropped);
            table.load(() -> script(name, sessions));
            return true;
        } catch (IOException e) {
            LOG.warn("the kernel cannot cut single UDP sessions; the inbound's listener is replaced instead");
            escaped = true;
            return false;
        }
    }

    private String script(String name, Map<Session, Long> sessions) {
        StringBuilder text = new StringBuilder(NftablesTable.deletion(name) + TABLE.replace("$table", name));
        sessions.forEach((session, cut) -> {
            long seconds = secondsLeft(cut);
            if (seconds > 0) {
                text.append("add element %s %s { %s . %s . %s timeout %ss }\n"
                        .formatted(
                                name,
                                session.client().getAddress() instanceof Inet4Address ? "v4" : "v6",
                                session.client().getAddress().getHostAddress(),
                                session.client().getPort(),
                                session.port(),
                                seconds));
            }
        });
        return text.toString();
    }

    private long secondsLeft(long cutAt) {
        return DROP_FOR.minus(clock.since(cutAt)).toSeconds();
    }

    /** Removes the table. Stop the core first. */
    synchronized void remove() {
        if (table != null) {
            table.delete();
        } else {
            removeTable(core);
        }
    }

    /** Removes the table of a stopped core while no agent runs. */
    static void removeTable(ManagedDaemon core) {
        try {
            NftablesTable.delete(HostPrograms.system(), table(core));
        } catch (IOException e) {
            LOG.debug("the core never had a table", e);
        }
    }

    private static String table(ManagedDaemon core) throws IOException {
        return "inet covey_udp_"
                + core.ownUser().orElseThrow(() -> new IOException("the VPN core has no user of its own"));
    }
}
