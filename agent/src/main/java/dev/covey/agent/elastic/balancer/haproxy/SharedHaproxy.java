package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.agent.elastic.balancer.LoadBalancerException;
import dev.covey.agent.elastic.balancer.haproxy.HaproxyRuntimeApi.Server;
import dev.covey.model.ProblemException;
import dev.covey.pki.ca.PlaceholderCertificate;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.CertificateItem;
import dev.covey.wire.v1.MemberStatus;
import dev.covey.wire.v1.SiteItem;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the HAProxy that serves all sites of a worker on the shared ports. A change of any site reloads HAProxy. The
 * previous process keeps serving its open connections until they end. Blocks; for one thread, except
 * {@link #balancers}.
 */
final class SharedHaproxy {

    /** Bounds the memory of earlier processes. Beyond this many, those older than the longest drain are ended. */
    private static final int MAX_PROCESSES = 64;

    private static final Duration LONGEST_DRAIN = Duration.ofHours(1);

    private final HaproxyProcess process;
    private final Clock clock;
    private final Map<String, HaproxyLoadBalancer> balancers = new ConcurrentHashMap<>();
    private final Map<String, List<MemberStatus>> statuses = new HashMap<>();
    private final Map<String, String> failures = new HashMap<>();

    /** Why HAProxy does not accept a certificate. It is left out, so that it holds up no other site. */
    private final Map<CertificateItem, String> rejected = new HashMap<>();

    /** The sites, without members, of the configuration that was last seen running, and its fingerprint. */
    private List<BalancerItem> loaded = List.of();

    private String loadedFingerprint = "";
    private boolean open;

    SharedHaproxy(Supplier<Path> program, Path directory, Clock clock) {
        this.process = new HaproxyProcess(program, directory, clock);
        this.clock = clock;
    }

    /** The sites' backends, for their metrics. Thread-safe. */
    Collection<HaproxyLoadBalancer> balancers() {
        return balancers.values();
    }

    /** Serves exactly these sites, ordered by id. The ports close once every site is closing. */
    void reconcile(List<BalancerItem> sites) {
        statuses.clear();
        failures.clear();
        open = !sites.stream().allMatch(BalancerItem::getClosing);
        try {
            if (open) {
                serve(sites);
            } else {
                close(sites);
            }
        } catch (IOException | ProblemException e) {
            sites.forEach(site -> failures.put(site.getId(), "HAProxy is not responding: " + e.getMessage()));
        }
    }

    /** Returns the members of a site as of the last {@link #reconcile}. */
    List<MemberStatus> statuses(String site) throws LoadBalancerException {
        String failure = failures.get(site);
        if (failure != null) {
            throw new LoadBalancerException(failure);
        }
        return statuses.getOrDefault(site, List.of());
    }

    /** Whether a site may still have connections. Within a process, they cannot be told from the other sites'. */
    boolean mayHaveConnections(String site) {
        if (!statuses.containsKey(site)) {
            return false;
        }
        return open ? !isUnrouted(site) || process.count() > 1 : process.count() > 0;
    }

    /** Whether the newest process sends nothing to a site, as after its cluster was deleted. */
    private boolean isUnrouted(String site) {
        return loaded.stream()
                .filter(each -> each.getId().equals(site))
                .map(BalancerItem::getSite)
                .anyMatch(each -> each.getRoutesCount() == 0 && !each.getFallback());
    }

    private void close(List<BalancerItem> sites) throws IOException {
        balancers.clear();
        sites.forEach(site -> statuses.put(site.getId(), List.of()));
        process.stopGracefully();
        if (sites.isEmpty() && process.count() == 0) {
            process.remove();
        }
    }

    private void serve(List<BalancerItem> sites) throws IOException {
        balancers.keySet().retainAll(sites.stream().map(BalancerItem::getId).collect(Collectors.toSet()));
        rejected.keySet().removeIf(each -> sites.stream().noneMatch(site -> has(site, each)));
        try {
            configure(sites);
        } catch (LoadBalancerException e) {
            blame(sites, String.valueOf(e.getMessage()));
        }
        rejected.forEach((certificate, why) ->
                sites.stream().filter(site -> has(site, certificate)).forEach(site -> failures.put(site.getId(), why)));
        if (process.runningFingerprint().isPresent()) {
            Map<String, Map<String, Server>> servers = syncMembers(sites);
            process.deadPeers()
                    .check(sites.stream()
                            .filter(BalancerItem::getHttp)
                            .collect(Collectors.toMap(SharedConfig::backend, site -> of(site, servers))));
            for (BalancerItem site : sites) {
                statuses.put(site.getId(), balancer(site).statuses(site, of(site, servers)));
            }
        }
    }

    private void configure(List<BalancerItem> sites) throws IOException, LoadBalancerException {
        List<BalancerItem> wanted = sites.stream().map(this::settings).toList();
        String fingerprint = wanted.equals(loaded) ? loadedFingerprint : fingerprint(wanted);
        Optional<String> running = process.runningFingerprint();
        if (running.isEmpty()) {
            loaded = List.of();
        }
        if (!running.orElse("").equals(fingerprint)) {
            checkNewPorts(wanted);
            Map<String, Map<String, Server>> servers =
                    running.isEmpty() ? Map.of() : process.api().serversByBackend();
            checkBeforeRouting(
                    sites,
                    sites.stream()
                            .filter(site -> site.getMembersCount() > 0
                                    && of(site, servers).isEmpty())
                            .collect(Collectors.toSet()));
            start(wanted);
            process.endOldest(MAX_PROCESSES, LONGEST_DRAIN);
        }
        loaded = wanted;
        loadedFingerprint = fingerprint;
    }

    /** An HAProxy that cannot bind a port pauses the listeners of the one that serves while it retries. */
    private void checkNewPorts(List<BalancerItem> wanted) throws LoadBalancerException {
        Set<Integer> held = ports(loaded);
        for (int port : ports(wanted)) {
            if (!held.isEmpty() && !held.contains(port)) {
                try {
                    new ServerSocket(port).close();
                } catch (IOException e) {
                    throw new LoadBalancerException("Cannot open port %d: %s.".formatted(port, e.getMessage()), e);
                }
            }
        }
    }

    private static Set<Integer> ports(List<BalancerItem> sites) {
        int relay = SharedConfig.port(sites, SiteItem::getRelayPort);
        int tls = relay == 0 ? SharedConfig.port(sites, SiteItem::getTlsPort) : relay;
        return Stream.of(SharedConfig.port(sites, SiteItem::getHttpPort), tls)
                .filter(port -> port != 0)
                .collect(Collectors.toSet());
    }

    /** Runs the first checks of new sites before they get requests, which would otherwise fail with 503. */
    private void checkBeforeRouting(List<BalancerItem> sites, Set<BalancerItem> added)
            throws IOException, LoadBalancerException {
        if (added.isEmpty()) {
            return;
        }
        start(sites.stream()
                .map(site -> settings(
                        added.contains(site) ? site.toBuilder().clearSite().build() : site))
                .toList());
        syncMembers(sites);
        long polls = HaproxyLoadBalancer.FIRST_CHECKS.dividedBy(HaproxyLoadBalancer.POLL);
        for (int i = 0; i < polls && !areChecked(added); i++) {
            TaskRunner.pause(HaproxyLoadBalancer.POLL);
        }
    }

    private boolean areChecked(Set<BalancerItem> sites) throws IOException {
        Map<String, Map<String, Server>> servers = process.api().serversByBackend();
        return sites.stream()
                .flatMap(site -> of(site, servers).values().stream())
                .allMatch(Server::isChecked);
    }

    private void start(List<BalancerItem> sites) throws IOException, LoadBalancerException {
        Path placeholder = process.directory().resolve(SharedConfig.PLACEHOLDER);
        if (!Files.exists(placeholder)) {
            SecretFile.ensurePrivateDirectory(process.directory());
            SecretFile.write(
                    placeholder, PlaceholderCertificate.pem(clock.instant()).getBytes(StandardCharsets.UTF_8));
        }
        Map<String, Map<String, Server>> servers = process.runningFingerprint().isEmpty()
                ? Map.of()
                : process.api().serversByBackend();
        process.start(SharedConfig.files(process, sites, servers), fingerprint(sites));
    }

    /** The sites that have not changed are still served by the process that runs. */
    private void blame(List<BalancerItem> sites, String why) {
        for (BalancerItem site : sites) {
            if (!loaded.contains(settings(site))) {
                failures.put(site.getId(), why);
            }
            site.getCertificatesList().stream()
                    .filter(each ->
                            why.contains(process.certificate(each.getId()).toString()))
                    .forEach(each -> rejected.put(each, "HAProxy does not accept a certificate. " + why));
        }
    }

    /** Returns the servers as they are afterwards. */
    private Map<String, Map<String, Server>> syncMembers(List<BalancerItem> sites) throws IOException {
        Map<String, Map<String, Server>> servers = process.api().serversByBackend();
        boolean changed = false;
        for (BalancerItem site : sites) {
            changed |= balancer(site).syncMembers(site, of(site, servers));
        }
        return changed ? process.api().serversByBackend() : servers;
    }

    /** Returns the part of a site that goes into the configuration. */
    private BalancerItem settings(BalancerItem site) {
        return site.toBuilder()
                .clearMembers()
                .clearGeneration()
                .clearClosing()
                .clearCertificates()
                .addAllCertificates(site.getCertificatesList().stream()
                        .filter(each -> !rejected.containsKey(each))
                        .toList())
                .build();
    }

    private String fingerprint(List<BalancerItem> sites) {
        return SharedConfig.files(process, sites, Map.of()).fingerprint();
    }

    private HaproxyLoadBalancer balancer(BalancerItem site) {
        return balancers.computeIfAbsent(
                site.getId(), _ -> new HaproxyLoadBalancer(process, SharedConfig.backend(site), clock));
    }

    private static boolean has(BalancerItem site, CertificateItem certificate) {
        return site.getCertificatesList().contains(certificate);
    }

    private static Map<String, Server> of(BalancerItem site, Map<String, Map<String, Server>> servers) {
        return servers.getOrDefault(SharedConfig.backend(site), Map.of());
    }
}
