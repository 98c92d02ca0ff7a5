package dev.covey.agent.elastic.balancer;

import dev.covey.agent.elastic.balancer.floating.FloatingAddressDriver;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles this worker's load balancers with the desired state and reports their status. Not thread-safe. */
public final class LoadBalancerReconciler implements StepLoop.Step {

    private static final Logger LOG = LoggerFactory.getLogger(LoadBalancerReconciler.class);
    private static final String PREFIX = "load-balancer/";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SUSPICIOUS_POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** For this long after a change, a member that is down is probably starting, and a deploy waits for it. */
    private static final Duration EAGER = Duration.ofSeconds(10);

    private final DesiredState desired;
    private final LoadBalancerDriver driver;
    private final Optional<FloatingAddressDriver> floating;
    private final StatusReporter report;

    /** The ports that each load balancer had when it last served. */
    private final Map<String, List<Integer>> bound = new HashMap<>();

    private Map<String, BalancerItem> previous = Map.of();
    private long changedAt;

    /** Creates a reconciler that holds no floating addresses. */
    public LoadBalancerReconciler(DesiredState desired, LoadBalancerDriver driver, StatusReporter report) {
        this(desired, driver, Optional.empty(), report);
    }

    /** Creates a reconciler that applies the desired load balancers and their floating addresses through drivers. */
    public LoadBalancerReconciler(
            DesiredState desired,
            LoadBalancerDriver driver,
            Optional<FloatingAddressDriver> floating,
            StatusReporter report) {
        this.floating = floating;
        this.desired = desired;
        this.driver = driver;
        this.report = report;
    }

    @Override
    public Duration step(long now) {
        Map<String, BalancerItem> wanted = new TreeMap<>();
        DesiredState.Section section = desired.withPrefix(PREFIX);
        for (Item item : section.items().values()) {
            wanted.put(item.getBalancer().getId(), withChallenges(item.getBalancer()));
        }
        // The state on disk may be lost or behind, so only a master can stop a load balancer.
        if (section.incarnation() != 0) {
            floating.ifPresent(addresses -> addresses.keepOnly(wanted.values()));
            driver.keepOnly(wanted.keySet());
        }
        if (!wanted.isEmpty()) {
            driver.share(wanted.values());
        }
        bound.keySet().retainAll(wanted.keySet());
        Map<String, ItemStatus> statuses = new TreeMap<>();
        wanted.values().forEach(one -> statuses.put(PREFIX + one.getId(), serve(one)));
        floating.ifPresent(addresses -> addresses.claim(wanted.values(), statuses, PREFIX));
        report.items(PREFIX, statuses);
        changedAt = wanted.equals(previous) ? changedAt : now;
        previous = wanted;
        boolean awaited = now - changedAt < EAGER.toNanos()
                && statuses.values().stream()
                        .flatMap(status -> status.getMembersList().stream())
                        .anyMatch(member -> !member.getUp());
        Duration pause = driver.suspectsMember() || awaited ? SUSPICIOUS_POLL_INTERVAL : POLL_INTERVAL;
        return wanted.isEmpty() ? IDLE : pause;
    }

    /** The sites hold port 80, so they also answer the ACME challenges of this worker's inbounds. */
    private BalancerItem withChallenges(BalancerItem balancer) {
        if (balancer.getSite().getHttpPort() == 0) {
            return balancer;
        }
        BalancerItem.Builder site = balancer.toBuilder();
        desired.withPrefix("inbound/").items().values().stream()
                .map(Item::getInbound)
                .filter(inbound -> !inbound.getAcmeAccount().isEmpty())
                .forEach(inbound -> inbound.getServerNamesList()
                        .forEach(name -> site.getSiteBuilder().putInboundChallenges(name, inbound.getAcmeAccount())));
        return site.build();
    }

    private ItemStatus serve(BalancerItem balancer) {
        ItemStatus.Builder status = ItemStatus.newBuilder()
                .setKey(PREFIX + balancer.getId())
                .setGeneration(balancer.getGeneration())
                .addAllPorts(bound.getOrDefault(balancer.getId(), List.of()));
        try {
            if (balancer.getClosing()) {
                return status.setState(
                                driver.drain(balancer.getId()) ? ItemStatus.State.STOPPED : ItemStatus.State.DRAINING)
                        .build();
            }
            status.addAllMembers(driver.serve(balancer));
            List<Integer> ports = Stream.of(
                            balancer.getPort(),
                            balancer.getTlsPort(),
                            balancer.getSite().getHttpPort(),
                            balancer.getSite().getTlsPort())
                    .filter(port -> port > 0)
                    .distinct()
                    .toList();
            bound.put(balancer.getId(), ports);
            return status.setState(ItemStatus.State.ACTIVE)
                    .clearPorts()
                    .addAllPorts(ports)
                    .build();
        } catch (LoadBalancerException e) {
            LOG.debug("the load balancer on port {} is not serving", balancer.getPort(), e);
            return status.setState(ItemStatus.State.FAILED)
                    .setWhy(String.valueOf(e.getMessage()))
                    .build();
        }
    }
}
