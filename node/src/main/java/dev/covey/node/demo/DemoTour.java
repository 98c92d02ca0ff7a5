package dev.covey.node.demo;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The steps that the demo offers. Each ends with a complete cluster, so they work in any order and repeatedly.
 *
 * @param site empty if it was left out
 */
record DemoTour(
        DemoMachine machine,
        DemoCluster cluster,
        Optional<DemoSite> site,
        DemoTraffic traffic,
        DemoProgress progress,
        OutputPrinter output) {

    private static final int LOAD_FACTOR = 5;
    private static final int DOWNLOADS_UNDER_LOAD = 200;

    @FunctionalInterface
    private interface Action {
        void run() throws IOException;
    }

    private record Step(String title, Action action) {}

    private List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        steps.add(new Step("Kill the active master", this::killMaster));
        steps.add(new Step(machine.isIsolated() ? "Cut a worker's power" : "Kill a worker", this::cutPower));
        steps.add(new Step("Add load", this::addLoad));
        site.ifPresent(shop -> steps.add(new Step("Roll out a version", () -> rollOut(shop))));
        steps.add(new Step("Swap the master with a worker", this::swapMaster));
        return steps;
    }

    /** Runs the steps that the user asks for. Returns true if they quit, and false if their input has ended. */
    boolean offer(BufferedReader input) throws IOException {
        List<Step> steps = steps();
        while (true) {
            output.note("");
            steps.forEach(step -> output.note("  %d  %s".formatted(steps.indexOf(step) + 1, step.title())));
            output.note("Type a number, 'a' for all or 'q' to quit, and press Enter.");
            String line = input.readLine();
            if (line == null || line.strip().equals("q")) {
                return line != null;
            }
            String choice = line.strip();
            List<Step> chosen = steps.stream()
                    .filter(step -> choice.equals("a") || choice.equals(String.valueOf(steps.indexOf(step) + 1)))
                    .toList();
            if (chosen.isEmpty() && !choice.isEmpty()) {
                output.note("There is no such step.");
            }
            for (Step step : chosen) {
                run(step);
            }
        }
    }

    private void run(Step step) throws IOException {
        DemoTraffic.Counts before = traffic.counts();
        progress.begin(
                "\n" + step.title(), () -> traffic.counts().plus(before, -1).text());
        try {
            step.action().run();
            awaitService();
            cluster.updateCommandLine();
        } catch (CliException | ProblemException e) {
            // The cluster may be worth a look now, so the demo goes on.
            String why = String.valueOf(e.getMessage());
            output.done(Json.object().put("step", step.title()).put("error", why), "The step failed: " + why);
            return;
        }
        DemoTraffic.Counts counts = traffic.counts().plus(before, -1);
        String vpn = "  VPN:  %d of %d downloads failed, %d open connections were cut."
                .formatted(counts.failedDownloads(), counts.downloads(), counts.cutConnections());
        String shop = "%n  Site: %d of %d requests failed.".formatted(counts.failedRequests(), counts.requests());
        ObjectNode result = Json.tree(counts).put("step", step.title());
        if (counts.failedRequests() > 0) {
            result.put("lastFailure", traffic.lastSiteFailure());
            shop += " The last one: " + traffic.lastSiteFailure();
        }
        output.done(result, site.isPresent() ? vpn + shop : vpn);
    }

    /** A failure counts only after its time-out, so this also completes the counts. */
    private void awaitService() {
        long now = traffic.nanos();
        progress.until("all clients are served", () -> traffic.isServedSince(now));
    }

    private void killMaster() throws IOException {
        DemoServer master = progress.retry(cluster::active);
        cluster.kill(master);
        progress.report(master.name() + " and its database are killed with SIGKILL");
        progress.until("another master accepts a change", () -> {
            var change = new Api.UpdateUserRequest().note("Changed after " + master.name() + " was killed.");
            return cluster.api().patch(DemoCluster.API + "users/anna", change).status() == 200;
        });
        progress.report(progress.retry(cluster::active).name() + " is active and has accepted a change");
        cluster.restart(master);
    }

    private void cutPower() throws IOException {
        Api.Node node = worker(Comparator.<Api.Node>comparingInt(
                        each -> each.live().instances().size())
                .thenComparingLong(each -> each.live().online()));
        DemoServer worker = cluster.server(node);
        machine.powerOff(worker);
        progress.report(worker.name() + (machine.isIsolated() ? " has lost power" : " and its Xray are killed"));
        progress.await(
                "the master has declared it lost",
                () -> Api.Node.of(cluster.get("nodes/" + node.id()))
                        .status()
                        .state()
                        .equals("Lost"));
        awaitService();
        progress.report("its users have refreshed their subscriptions and use other workers");
        site.ifPresent(shop -> progress.await(
                "the site has all its containers on other workers", () -> shop.isHealthyWithout(worker.name())));
        cluster.restart(worker);
    }

    /** Returns the greatest of the nodes that are only workers. */
    private Api.Node worker(Comparator<Api.Node> order) {
        return progress.retry(cluster::nodes)
                .filter(node -> node.roles().equals(List.of("worker")))
                .max(order)
                .orElseThrow(() -> DemoMachine.failed("The cluster has no node that is only a worker."));
    }

    private void addLoad() {
        traffic.setFactor(LOAD_FACTOR);
        try {
            progress.report("users and visitors ask for %d times as much".formatted(LOAD_FACTOR));
            long wanted = traffic.counts().downloads() + DOWNLOADS_UNDER_LOAD;
            site.ifPresent(this::awaitGrowth);
            progress.until("the users have downloaded", () -> traffic.counts().downloads() >= wanted);
        } finally {
            traffic.setFactor(1);
        }
        progress.report("the load is back to normal" + (site.isPresent() ? "; the site shrinks in 5 minutes" : ""));
    }

    private void awaitGrowth(DemoSite shop) {
        int before = progress.retry(shop::size);
        if (before >= DemoSite.MAX_SIZE) {
            progress.report("the site already has its maximum of %d containers".formatted(before));
            return;
        }
        progress.until("the site grows", () -> shop.size() > before);
        progress.report("Covey scales the site from %d to %d containers".formatted(before, progress.retry(shop::size)));
        progress.await("the new containers are healthy", () -> shop.isHealthyWithout(""));
    }

    private void rollOut(DemoSite shop) throws IOException {
        String version = shop.otherVersion();
        progress.report("covey " + DemoSite.rollout(version));
        cluster.covey(DemoSite.rollout(version), "all containers are replaced");
        progress.await("visitors see " + version, () -> shop.shows(version));
    }

    private void swapMaster() {
        DemoServer master = progress.retry(cluster::active);
        // A worker of the same zone keeps the masters in three.
        DemoServer worker =
                cluster.server(worker(Comparator.comparing(node -> node.zone().equals(master.zone()))));
        progress.report("covey master swap " + worker.name());
        String operation = "operations/"
                + Api.Operation.of(cluster.post("nodes/" + worker.name() + ":makeMaster", Map.of()))
                        .id();
        progress.until("the swap asks for its code", () -> state(operation).equals("AwaitingCode"));
        String code = Api.OperationCode.of(progress.retry(() -> cluster.get(operation + "/code")))
                .code();
        cluster.post(operation + ":confirm", new Api.ConfirmOperationRequest().code(code));
        progress.report("the swap is confirmed with its code");
        progress.await(
                worker.name() + " is the active master", () -> cluster.active().equals(worker));
        progress.await(
                master.name() + " is a worker, and 3 masters vote",
                () -> state(operation).equals("Succeeded") && cluster.isComplete());
    }

    private String state(String operation) {
        Api.Operation.Status status = Api.Operation.of(cluster.get(operation)).status();
        if (status.state().equals("Failed")) {
            throw DemoMachine.failed("The swap failed. 'covey operations' says why.");
        }
        return status.state();
    }
}
