package dev.covey.agent.vpn;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.desired.DesiredStateWriter;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.PortLayout;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.v1.ItemStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the VPN core's inbounds and users with this worker's desired state. Each step applies the changes that
 * were just saved, and removes users before anything that can be slow or fail. Failures are retried with exponential
 * backoff. Not thread-safe.
 */
public final class VpnReconciler implements DesiredStateWriter.Follower {

    private static final Logger LOG = LoggerFactory.getLogger(VpnReconciler.class);
    private static final String INBOUND = "inbound/";
    private static final Duration MAX_SLEEP = Duration.ofSeconds(60);
    private final VpnDriver driver;
    private final ClusterTimeEstimate time;
    private final StatusReporter report;

    private final VpnAccessTable table = new VpnAccessTable();
    private final OpenInbounds inbounds;
    private final Set<Long> dirtyUsers = new HashSet<>();
    private final Map<String, InboundFailure> failures = new HashMap<>();
    private final Map<String, InboundConfig> placed = new TreeMap<>();

    /** The inbounds whose users the core has, apart from {@link #dirtyUsers}, as they were at that time. */
    private final Map<String, AssignedInbound> synced = new HashMap<>();

    private String core = "";
    private boolean dirtyInbounds = true;
    private boolean needsRefresh;
    private int stepsBack;

    /** Creates a reconciler that knows no assignments yet. */
    public VpnReconciler(VpnDriver driver, ClusterTimeEstimate time, StatusReporter report) {

        this.driver = driver;
        this.time = time;
        this.report = report;
        this.inbounds = new OpenInbounds(driver);
    }

    @Override
    public Duration step(long now) {

        long clusterMillis = time.millis();
        expire(clusterMillis);
        revoke(clusterMillis);
        Map<String, ItemStatus> statuses = new TreeMap<>();
        try {
            if (hasWork()) {
                syncWithCore(driver.ensureRunning());
                serve(now, clusterMillis, statuses);
            }
        } catch (DriverException e) {
            LOG.debug("the VPN driver failed", e);
            fail(String.valueOf(e.getMessage()), statuses);
        }
        statuses.putAll(driver.exits());
        report.items(INBOUND, statuses);
        report.warnings("driver", driver.warnings());
        report.alerts("driver", driver.alerts());
        return sleep(now, clusterMillis, statuses);
    }

    // A node that serves nothing needs no core, and must not complain that it has none.
    private boolean hasWork() {
        return !table.inbounds().isEmpty() || !core.isEmpty() || driver.mayHaveOrphanedCore();
    }

    @Override
    public void take(DesiredState.Changes changes) {
        changes.items().forEach((key, item) -> {
            driver.assign(key, item);
            table.change(key, item).ifPresent(dirtyUsers::add);
            dirtyInbounds |= key.startsWith(INBOUND);
            failures.remove(key);
        });
    }

    private void expire(long clusterMillis) {
        if (stepsBack != time.stepsBack()) {
            stepsBack = time.stepsBack();
            table.rearm();
            synced.clear();
        }
        dirtyUsers.addAll(table.expire(clusterMillis));
    }

    /** Returns whether assignments have an account that has not expired. Any thread may call it. */
    public static boolean isAssigned(DesiredState desired, long account, long clusterMillis) {
        return desired.get(AccountNumbers.ITEM_PREFIX + account)
                .filter(item -> !AssignedUser.of(item.getUser()).expired(clusterMillis))
                .isPresent();
    }

    /** The old listener of an inbound serves on while its change fails, so this ignores the backoff. */
    private void revoke(long clusterMillis) {
        for (AssignedInbound inbound : table.inbounds().values()) {
            try {
                revoke(inbound, clusterMillis);
            } catch (DriverException e) {
                LOG.debug("cannot remove users from inbound {} yet", inbound.id(), e);
                needsRefresh = true;
            }
        }
    }

    private void revoke(AssignedInbound inbound, long clusterMillis) throws DriverException {
        Set<Long> present = inbounds.users(inbound.id());
        AssignedInbound before = synced.get(inbound.id());
        if (present.isEmpty() || inbound.inbound().isEmpty()) {
            return;
        }
        if (before != null && before.admitsSameUsers(inbound)) {
            inbounds.revoke(inbound.id(), changedCredentials(inbound, clusterMillis), dirtyUsers);
        } else {
            inbounds.revoke(inbound.id(), table.admitted(inbound, clusterMillis), present);
        }
    }

    private void syncWithCore(String running) throws DriverException {
        if (running.equals(core) && !needsRefresh) {
            return;
        }
        inbounds.refresh();
        synced.clear();
        if (!running.equals(core)) {
            failures.clear();
        }
        core = running;
        needsRefresh = false;
        dirtyInbounds = true;
    }

    private void serve(long now, long clusterMillis, Map<String, ItemStatus> statuses) throws DriverException {
        Map<String, String> refused = refused();
        if (dirtyInbounds) {
            Set<String> servable = new HashSet<>(table.inbounds().keySet());
            servable.removeAll(refused.keySet());
            inbounds.keepOnly(servable);
            synced.keySet().retainAll(servable);
            placed.clear();
            PortLayout.arrange(table.inbounds().values().stream()
                            .flatMap(assignedInbound -> assignedInbound.inbound().stream())
                            .filter(inbound -> servable.contains(inbound.id()))
                            .toList())
                    .forEach(inbound -> placed.put(inbound.id(), inbound));
            driver.route(List.copyOf(placed.values()));
        }
        for (Map.Entry<String, AssignedInbound> entry : innerFirst()) {
            String key = INBOUND + entry.getKey();
            String why = refused.get(entry.getKey());
            if (why == null) {
                why = serveOne(key, entry.getValue(), now, clusterMillis);
            }
            statuses.put(key, status(key, entry.getValue(), why));
        }
        dirtyInbounds = false;
        dirtyUsers.clear();
    }

    /** A listener must not forward connections to a listener that is not open yet. */
    private List<Map.Entry<String, AssignedInbound>> innerFirst() {
        return table.inbounds().entrySet().stream()
                .sorted(Comparator.comparing(entry -> placed.containsKey(entry.getKey())
                        && placed.get(entry.getKey()).placement().handshakes()))
                .toList();
    }

    /** Returns the invalid or unsupported inbounds with the reasons. They never reach the core. */
    private Map<String, String> refused() {
        Map<String, String> refused = new HashMap<>();
        table.inbounds()
                .forEach((id, assignedInbound) -> assignedInbound
                        .inbound()
                        .map(driver::unsupportedReason)
                        .orElse(Optional.of(assignedInbound.why()))
                        .ifPresent(why -> refused.put(id, why)));
        return refused;
    }

    /** Reconciles one inbound. Returns the reason for a failure; empty on success. */
    private String serveOne(String key, AssignedInbound assignedInbound, long now, long clusterMillis) {
        InboundFailure failure = failures.get(key);
        if (failure != null && now < failure.retryAt()) {
            return failure.why();
        }
        try {
            converge(assignedInbound, clusterMillis);
            failures.remove(key);
            return "";
        } catch (DriverException e) {
            String why = String.valueOf(e.getMessage());
            LOG.warn("{} is not serving: {}", key, why);
            failures.put(key, InboundFailure.after(failure, why, now));
            needsRefresh = true;
            return why;
        }
    }

    /** Derives the credentials of all users only where it must, because that takes a hash for each. */
    private void converge(AssignedInbound assignedInbound, long clusterMillis) throws DriverException {
        InboundConfig inbound = Objects.requireNonNull(placed.get(assignedInbound.id()));
        AssignedInbound before = synced.remove(inbound.id());
        if (!inbounds.isOpen(inbound.id(), inbound.fingerprint())) {
            inbounds.open(inbound, table.admitted(assignedInbound, clusterMillis));
        } else if (before == null || !before.admitsSameUsers(assignedInbound)) {
            inbounds.syncUsers(inbound.id(), table.admitted(assignedInbound, clusterMillis));
        } else if (!dirtyUsers.isEmpty()) {
            inbounds.syncUsers(inbound.id(), changedCredentials(assignedInbound, clusterMillis), dirtyUsers);
        }
        synced.put(inbound.id(), assignedInbound);
    }

    private Map<Long, String> changedCredentials(AssignedInbound inbound, long clusterMillis) {
        Map<Long, String> some = new HashMap<>();
        for (Long number : dirtyUsers) {
            String credential = table.credential(number, inbound, clusterMillis);
            if (credential != null) {
                some.put(number, credential);
            }
        }
        return some;
    }

    private void fail(String why, Map<String, ItemStatus> statuses) {
        core = "";
        table.inbounds().forEach((id, assignedInbound) -> {
            String key = INBOUND + id;
            statuses.put(key, status(key, assignedInbound, why));
        });
    }

    private static ItemStatus status(String key, AssignedInbound assignedInbound, String why) {
        return ItemStatus.newBuilder()
                .setKey(key)
                .setGeneration(assignedInbound.generation())
                .setState(why.isEmpty() ? ItemStatus.State.ACTIVE : ItemStatus.State.FAILED)
                .setWhy(why)
                .build();
    }

    private Duration sleep(long now, long clusterMillis, Map<String, ItemStatus> statuses) {
        Duration sleep = MAX_SLEEP;
        OptionalLong expiry = table.nextExpiry();
        if (expiry.isPresent() && clusterMillis > 0) {
            sleep = shorter(sleep, Duration.ofMillis(expiry.getAsLong() - clusterMillis));
        }
        for (InboundFailure failure : failures.values()) {
            sleep = shorter(sleep, Duration.ofNanos(failure.retryAt() - now));
        }

        boolean coreless = core.isEmpty() && !statuses.isEmpty();
        return coreless ? shorter(sleep, InboundFailure.BACKOFF.first()) : sleep;
    }

    private static Duration shorter(Duration a, Duration b) {
        Duration least = Duration.ofMillis(1);
        Duration shorter = a.compareTo(b) < 0 ? a : b;
        return shorter.compareTo(least) < 0 ? least : shorter;
    }
}
