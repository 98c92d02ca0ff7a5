package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.InstanceOutputPrinter;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.LogLines;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Prints the logs of all instances and load balancers of an elastic cluster, each line after the name of its source.
 */
final class ClusterLogs {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** How many lines are read of an instance that appears later, or whose stream has ended. */
    private static final int CATCH_UP_LINES = 1_000;

    private final ApiClient client;
    private final OutputPrinter output;
    private final String noun;
    private final String path;
    private volatile Set<String> present = Set.of();

    private record Line(boolean error, String text) {}

    /** Creates the printer for the service, job or cluster at this API path. */
    ClusterLogs(ApiClient client, OutputPrinter output, String noun, String path) {
        this.noun = noun;
        this.client = client;
        this.output = output;
        this.path = path;
    }

    /** Follows the logs of several services, each on a thread of its own, until all of them are deleted. */
    static void followAll(List<ClusterLogs> services, int lines) {
        List<FutureTask<Boolean>> tasks = services.stream()
                .map(each -> new FutureTask<>(() -> each.follow(lines), true))
                .toList();
        tasks.forEach(Thread::startVirtualThread);
        try {
            for (FutureTask<Boolean> task : tasks) {
                task.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof CliException refusal ? refusal : new IllegalStateException(e);
        }
    }

    /** Prints the last lines of one instance after the other. Returns 1 if any log is missing, else 0. */
    int print(int lines) {
        int code = 0;
        for (Map.Entry<String, String> instance : sources().entrySet()) {
            try {
                read(client, instance.getKey(), lines, false, line -> show(instance.getValue(), line));
            } catch (CliException e) {
                note(instance.getValue(), e);
                code = 1;
            }
        }
        return code;
    }

    /** Follows the instances that there are and those that come, until the cluster is deleted. */
    void follow(int lines) {
        Map<String, Thread> readers = new HashMap<>();
        Map<String, String> instances = sources();
        for (int first = lines; ; first = CATCH_UP_LINES) {
            present = Set.copyOf(instances.keySet());
            readers.values().removeIf(reader -> !reader.isAlive());
            for (Map.Entry<String, String> each : instances.entrySet()) {
                Follower follower = new Follower(each.getKey(), each.getValue(), first);
                readers.computeIfAbsent(each.getKey(), _ -> Thread.startVirtualThread(follower::run));
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            try {
                instances = sources();
            } catch (CliException e) {
                if (e.exit() == ExitCode.NOT_FOUND) {
                    output.note("The %s is deleted.".formatted(noun));
                    return;
                }
                if (e.exit() != ExitCode.UNAVAILABLE && e.exit() != ExitCode.UNKNOWN) {
                    throw e;
                }
            }
        }
    }

    /**
     * Returns the names, by API path, of the instances that have a worker, the running commands, a job's last run and
     * the access logs.
     */
    private Map<String, String> sources() {
        Api.Elastic elastic = Api.Cluster.of(client.get(path)).elastic();
        if (!elastic.provider().equals("workers")) {
            throw new CliException(
                    ExitCode.CONFLICT, "Only an elastic cluster that runs on workers has logs that Covey can read.");
        }
        Map<String, String> names = new LinkedHashMap<>();
        elastic.instances().stream()
                .filter(instance -> !instance.node().isEmpty())
                .forEach(instance ->
                        names.put(ApiRequests.of("instances", instance.id()), CellFormatter.text(instance.name())));
        Stream.concat(
                        elastic.runs().stream().limit(elastic.job() ? 1 : 0),
                        elastic.runs().stream().filter(run -> run.state().equalsIgnoreCase("running")))
                .forEach(run -> names.put(ApiRequests.of("instances", run.instance()), CellFormatter.text(run.name())));
        if (elastic.accessLog()) {
            elastic.balancers().stream()
                    .filter(balancer -> balancer.serves())
                    .forEach(balancer -> names.put(
                            ApiRequests.of("loadbalancers", balancer.id()),
                            "access@" + CellFormatter.text(balancer.nodeName())));
        }
        return names;
    }

    private static void read(ApiClient from, String source, int lines, boolean follow, Consumer<Line> to) {
        String log = source + "/log?lines=" + lines + "&follow=" + follow;
        try (LogLines out = new LogLines(text -> to.accept(new Line(false, text)));
                LogLines errors = new LogLines(text -> to.accept(new Line(true, text)))) {
            int _ = new InstanceOutputPrinter(out, errors).copy(from.events(log), _ -> {});
        }
    }

    private synchronized void show(String name, Line line) {
        if (output.isMachineReadable()) {
            output.value(Json.text(Json.object()
                    .put("instance", name)
                    .put("stream", line.error() ? "stderr" : "stdout")
                    .put("line", line.text())));
        } else {
            output.value(name + " | " + line.text());
        }
    }

    private synchronized void note(String name, CliException why) {
        output.note("The log of '%s' is unavailable. %s".formatted(name, why.getMessage()));
    }

    /** Follows one instance on a thread of its own, across its restarts and a change of the active master. */
    private final class Follower {

        private final ApiClient own = client.copy();
        private final List<Line> printed = new ArrayList<>();
        private final String source;
        private final String name;
        private final int lines;

        Follower(String source, String name, int lines) {
            this.source = source;
            this.name = name;
            this.lines = lines;
        }

        void run() {
            boolean reported = false;
            while (present.contains(source)) {
                try {
                    if (!printed.isEmpty()) {
                        catchUp();
                        reported = false;
                    }
                    read(own, source, printed.isEmpty() ? lines : 0, true, this::print);
                } catch (CliException e) {
                    // One that has printed nothing yet may still be waiting for its image.
                    if (!reported && !printed.isEmpty() && e.exit() != ExitCode.NOT_FOUND) {
                        note(name, e);
                    }
                    reported = true;
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }

        /** Prints what the instance wrote while no stream was open. */
        private void catchUp() {
            List<Line> latest = new ArrayList<>();
            read(own, source, CATCH_UP_LINES, false, latest::add);
            LogLines.after(printed, latest).forEach(this::print);
        }

        private void print(Line line) {
            show(name, line);
            printed.add(line);
            if (printed.size() > CATCH_UP_LINES) {
                printed.removeFirst();
            }
        }
    }
}
