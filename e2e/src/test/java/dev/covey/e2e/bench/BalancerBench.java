package dev.covey.e2e.bench;

import static org.awaitility.Awaitility.await;

import dev.covey.agent.elastic.balancer.LoadBalancerException;
import dev.covey.agent.elastic.balancer.haproxy.HaproxyDriver;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.NamespaceLab;
import dev.covey.model.elastic.ClientPolicy;
import dev.covey.runtime.net.FreePorts;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.MemberStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Measures sites on the shared TLS port of Covey's HAProxy, beside one that is configured by hand. The two take turns
 * in short rounds.
 */
record BalancerBench(BenchReport report) {

    private static final Path WRK = Path.of("/usr/bin/wrk");
    private static final BenchTarget AIM = BenchTarget.ratioAtLeast(0.9);
    private static final int WARM_UP_PASSES = 20;
    private static final Pattern RESULT = Pattern.compile("result ([1-9][0-9.]*) ([0-9.]+) failed 0\n");

    /** Asks for one site after another. */
    private static final String SCRIPT = """
            local requests, at = {}, 0
            init = function(hosts)
                for i, host in ipairs(hosts) do
                    requests[i] = wrk.format("GET", "/", { Host = host })
                end
            end
            request = function()
                at = at % #requests + 1
                return requests[at]
            end
            done = function(summary, latency)
                local e = summary.errors
                print(string.format("result %f %f failed %d", summary.requests * 1e6 / summary.duration,
                    latency:percentile(99) / 1000, e.status + e.connect + e.read + e.write + e.timeout))
            end
            """;

    private record Round(double perSecond, double p99Millis) {}

    /** Measures with the instances on the load balancer's machine. */
    void run() throws IOException {
        if (!hasPrograms()) {
            return;
        }
        Path directory = TempDirectories.make();
        try (PlainHaproxy instances = PlainHaproxy.instances(directory, "127.0.0.1")) {
            measure(instances, 1, "1-site");
            measure(instances, 200, "200-sites");
        } finally {
            TempDirectories.delete(directory);
        }
    }

    /** Measures with the instances in another zone. */
    void runAcrossZones(Duration roundTrip) throws IOException {
        if (!hasPrograms()) {
            return;
        }
        Path directory = TempDirectories.make();
        try (NamespaceLab lab = NamespaceLab.open()) {
            LabHost near = lab.host("balancer", 1);
            LabHost far = lab.host("instances", 2);
            far.away(roundTrip.dividedBy(2));
            try (PlainHaproxy instances = on(far, () -> PlainHaproxy.instances(directory, far.address()))) {
                on(near, () -> {
                    measure(instances, 1, "other-zone");
                    return true;
                });
            }
        } finally {
            TempDirectories.delete(directory);
        }
    }

    /** Runs a task in a host's network, which the processes that it starts inherit. */
    private static <T> T on(LabHost host, Callable<T> task) throws IOException {
        try (ExecutorService thread = Executors.newSingleThreadExecutor(host.threads())) {
            return thread.submit(task).get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IOException(e);
        }
    }

    private boolean hasPrograms() {
        boolean found = Files.isExecutable(WRK) && Files.isExecutable(PlainHaproxy.PROGRAM);
        if (!found) {
            report.say("wrk or HAProxy is not on this machine (packages wrk, haproxy): the balancer is left out.");
        }
        return found;
    }

    private void measure(PlainHaproxy instances, int count, String name) throws IOException {
        List<String> hosts = IntStream.range(0, count)
                .mapToObj("site%d.example.org"::formatted)
                .toList();
        Path directory = TempDirectories.make();
        HaproxyDriver driver = new HaproxyDriver(directory.resolve("covey"), System.getenv(), Clock.system());
        try (PlainHaproxy usual = instances.balancer(hosts, "http-reuse safe")) {
            int port = FreePorts.free();
            List<BalancerItem> sites =
                    hosts.stream().map(host -> site(host, port, instances)).toList();
            await().atMost(Duration.ofMinutes(1)).until(() -> reconcile(driver, sites));
            for (int i = 0; i < WARM_UP_PASSES; i++) {
                reconcile(driver, sites);
            }
            Path script = Files.writeString(directory.resolve("wrk.lua"), SCRIPT);
            List<Round> ours = new ArrayList<>();
            List<Round> ofUsual = new ArrayList<>();
            for (int i = 0; i < report.times(3, 9); i++) {
                Process load = wrk(script, port, hosts);
                // The agent makes a pass each second, and that is part of the price.
                while (!load.waitFor(Duration.ofMillis(900))) {
                    reconcile(driver, sites);
                }
                ours.add(result(load));
                ofUsual.add(result(wrk(script, usual.ports().getFirst(), hosts)));
            }
            publish(name, ours, ofUsual);
        } catch (LoadBalancerException e) {
            throw new IOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            driver.keepOnly(Set.of());
            TempDirectories.delete(directory);
        }
    }

    /** A site with the default settings and a health check. */
    private static BalancerItem site(String host, int port, PlainHaproxy instances) {
        String id = host.substring(0, host.indexOf('.'));
        BalancerItem.Builder site = BalancerItem.newBuilder()
                .setId(id)
                .setHttp(true)
                .setHealthPath("/")
                .setRequestTimeoutSeconds(ClientPolicy.DEFAULT.requestTimeoutSeconds())
                .setMaxConnectionsPerClient(ClientPolicy.DEFAULT.maxConnectionsPerClient());
        site.getBackendBuilder().setHealthIntervalSeconds(PlainHaproxy.CHECK_SECONDS);
        site.getSiteBuilder().setTlsPort(port).addRoutesBuilder().setHost(host);
        instances
                .ports()
                .forEach(each -> site.addMembersBuilder()
                        .setInstance(id + "-" + each)
                        .setHost(instances.address())
                        .setPort(each));
        return site.build();
    }

    /** Does one pass of the agent, and returns whether all instances are up. */
    private static boolean reconcile(HaproxyDriver driver, List<BalancerItem> sites) throws LoadBalancerException {
        driver.share(sites);
        List<MemberStatus> members = new ArrayList<>();
        for (BalancerItem site : sites) {
            members.addAll(driver.serve(site));
        }
        return !members.isEmpty() && members.stream().allMatch(MemberStatus::getUp);
    }

    private static Process wrk(Path script, int port, List<String> hosts) throws IOException {
        List<String> command = new ArrayList<>(List.of("setsid", WRK.toString(), "-t1", "-c32", "-d2s"));
        command.addAll(List.of("--script=" + script, "https://127.0.0.1:" + port, "--"));
        command.addAll(hosts);
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    private static Round result(Process wrk) throws IOException {
        String printed = new String(wrk.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher found = RESULT.matcher(printed);
        if (!found.find()) {
            throw new IOException("Requests failed, or none was answered: " + printed);
        }
        return new Round(Double.parseDouble(found.group(1)), Double.parseDouble(found.group(2)));
    }

    private void publish(String name, List<Round> ours, List<Round> peers) {
        OptionalDouble rate = OptionalDouble.of(median(peers, Round::perSecond));
        report.publish(
                new BenchResult("requests/" + name, median(ours, Round::perSecond), rate, "1/s", Optional.of(AIM)));
        OptionalDouble p99 = OptionalDouble.of(median(peers, Round::p99Millis));
        report.publish(new BenchResult("p99/" + name, median(ours, Round::p99Millis), p99, "ms", Optional.empty()));
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> figure) {
        return BenchReport.middle(rounds.stream().map(figure::applyAsDouble).toList());
    }
}
