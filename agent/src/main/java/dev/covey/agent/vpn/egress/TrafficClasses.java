package dev.covey.agent.vpn.egress;

import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.model.json.StoredJson;
import dev.covey.pki.secretfile.SecretFile;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the kernel which policy applies to a socket of the core.
 *
 * <p>A class is the TTL (hop limit) that the core sets on the socket; the filter resets it to 64. A firewall mark would
 * be the usual way, but setting one needs {@code CAP_NET_RAW}.
 *
 * <p>Each inbound with an allow list, blocked ports or blocked torrents has its own class. An inbound keeps its class
 * until the inbound is deleted, even across restarts of the agent, because open sockets still carry the class. For one
 * thread at a time.
 */
public final class TrafficClasses {
    /** Connections to a masquerade site whose server name the core could not check. */
    public static final int HANDSHAKE_ONLY = 149;

    /** Users of inbounds without a class of their own. */
    public static final int INTERNET = 150;

    private static final int OWN_CLASSES = 64;
    private static final int MAX_FILE_BYTES = 64 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(TrafficClasses.class);

    @StoredAt("file/traffic-classes")
    private record Saved(Map<String, Integer> byInbound) {}

    private final Path file;
    private Map<String, Integer> byInbound = Map.of();

    TrafficClasses(Path file) {
        this.file = file;
        try {
            byInbound = SecretFile.read(file, MAX_FILE_BYTES)
                    .map(json -> StoredJson.read(json, Saved.class).byInbound())
                    .orElse(Map.of());
        } catch (ProblemException e) {
            LOG.warn("cannot read {}; assigning traffic classes again", file, e);
        }
    }

    /** Returns every class that users' traffic can have. */
    public static List<Integer> forUsers() {
        return IntStream.rangeClosed(INTERNET, INTERNET + OWN_CLASSES).boxed().toList();
    }

    /** Returns the classes by inbound id. Inbounds beyond the 64th that needs one get none. */
    Map<String, Integer> assign(Map<String, EgressPolicy> policies) {
        Map<String, Integer> next = new TreeMap<>(byInbound);
        next.keySet().retainAll(policies.keySet());
        Iterator<Integer> free = forUsers().stream()
                .filter(each -> each != INTERNET && !byInbound.containsValue(each))
                .iterator();
        policies.forEach((inbound, policy) -> {
            if (policy.needsOwnClass() && !next.containsKey(inbound) && free.hasNext()) {
                next.put(inbound, free.next());
            }
        });
        if (!next.equals(byInbound)) {
            byInbound = next;
            try {
                SecretFile.writeJson(file, new Saved(next));
            } catch (ProblemException e) {
                LOG.warn("cannot save the traffic classes", e);
            }
        }
        return byInbound;
    }
}
