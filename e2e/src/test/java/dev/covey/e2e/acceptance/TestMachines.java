package dev.covey.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.client.ExitCode;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.NamespaceLab;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.node.fixtures.ShellRunner;
import dev.covey.pki.tls.ServerNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.opentest4j.TestAbortedException;
import tools.jackson.databind.JsonNode;

/** What the acceptance tests put on their hosts. */
public final class TestMachines {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final int TAIL = 6000;

    private final Path app = BuiltProgram.home();
    private final String java = System.getProperty("java.home");
    private final Map<String, RunningProcess> started = new LinkedHashMap<>();
    private final NamespaceLab lab;
    private final String xray;

    public TestMachines(NamespaceLab lab) {
        this.lab = lab;
        this.xray = program("xray", "COVEY_XRAY");
        // Once for all tests: each master would pack the program for itself, a minute of work.
        new PackageBuilder(app, app.resolve("cache")).prepare();
    }

    /** Something that is told on machines of its own. */
    @FunctionalInterface
    public interface Story {
        void run(TestMachines machines) throws Exception;
    }

    /** Runs a scenario in a new lab. A failure includes the nodes' outputs. */
    public static void play(Story story) {
        try (NamespaceLab lab = NamespaceLab.open()) {
            TestMachines machines = new TestMachines(lab);
            try {
                story.run(machines);
            } catch (TestAbortedException e) {
                throw e;
            } catch (Exception | AssertionError e) {
                throw new AssertionError(e.getMessage() + "\n" + machines.outputs(), e);
            }
        }
    }

    /** A program that tests need; without it they are skipped with the reason. */
    public static String program(String name, String variable) {
        Optional<String> found = Optional.ofNullable(System.getenv(variable))
                .filter(p -> Files.isExecutable(Path.of(p)))
                .or(() -> onPath(name));
        if (found.isEmpty()) {
            Assumptions.abort("needs the program " + name + " (" + variable + " or PATH)");
        }
        return found.orElseThrow();
    }

    /** Skips the test where there is nothing to run containers with. */
    public static void needPodman() {
        for (String program : List.of("podman", "runc", "busybox", "docker-registry")) {
            String _ = program(program, "COVEY_" + program.toUpperCase(Locale.ROOT));
        }
    }

    public static Optional<String> onPath(String name) {
        return List.of(System.getenv("PATH").split(":")).stream()
                .map(dir -> Path.of(dir, name))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst();
    }

    /** A host that can run Covey from the built program. */
    public LabHost host(String name, int number, HostCondition... conditions) {
        return lab.host(name, number, Set.of(conditions));
    }

    /**
     * Runs a command of Covey that must succeed; returns both of its streams. It is repeated, as a person would, while
     * it says that nothing was done because no master is active now.
     */
    public String covey(LabHost host, String arguments) {
        return Awaitility.await("covey " + arguments)
                .atMost(BOUND)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> run(host, arguments), r -> r.exit() != ExitCode.UNAVAILABLE.number())
                .orThrow(List.of("covey", arguments));
    }

    /** Runs a command of Covey once. */
    public ShellRunner.Result run(LabHost host, String arguments) {
        return InProcessCli.canRun(host, arguments)
                ? InProcessCli.run(host, BOUND, arguments)
                : host.result(BOUND, command(arguments));
    }

    /** The last line that a command of Covey prints; in a pipe that is the bare value. */
    public String value(LabHost host, String arguments) {
        String text = covey(host, arguments).strip();
        return text.substring(text.lastIndexOf('\n') + 1).strip();
    }

    /** Runs a command of Covey whatever comes of it; returns both of its streams. */
    public String tried(LabHost host, String arguments) {
        return run(host, arguments).output();
    }

    /** The exit code of a command of Covey. */
    public int exit(LabHost host, String arguments) {
        return run(host, arguments).exit();
    }

    /**
     * Tries to create a route, for tests that wait until a cluster accepts writes. An earlier try whose outcome was
     * unknown may have created it.
     */
    public boolean writes(LabHost host, String route) {
        return exit(host, "route create " + route) == 0 || exit(host, "route show " + route) == 0;
    }

    /** Moves the management from the active master to a worker, and waits until the old master is a worker. */
    public void swap(LabHost from, LabHost to) {
        String started = value(from, "master swap %s -o json".formatted(to.name()));
        String id = Json.readTree(Json.utf8(started)).path("id").asString();
        Function<LabHost, String> state =
                host -> asked(host, "operations/" + id).at("/status/state").asString();
        VpnTestCluster.until("the swap awaits its code", () -> state.apply(from).equals("AwaitingCode"));
        String code = value(from, "operation show %s --code".formatted(id));
        covey(from, "operation confirm --no-wait %s %s".formatted(id, code));
        JsonNode ended = Awaitility.await("the swap ends")
                .atMost(VpnTestCluster.SOON)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(
                        () -> asked(to, "operations/" + id).path("status"),
                        status -> status.path("state").asString().matches("Succeeded|Failed|Cancelled"));
        assertThat(ended.path("state").asString())
                .as("%s %s", ended.path("result"), ended.path("log"))
                .isEqualTo("Succeeded");
        VpnTestCluster.until(
                from.name() + " is a worker",
                () -> from.run("curl -sk -m 5 https://127.0.0.1:8443/readyz").contains("worker"));
    }

    /** What the API answers about something of the cluster, such as {@code nodes}. */
    public static JsonNode asked(LabHost host, String path) {
        return answer(host, "/v1/clusters/self/" + path);
    }

    /** Returns the names of the entries in the trash. */
    public static List<String> trash(LabHost host) {
        return asked(host, "trash")
                .path("items")
                .valueStream()
                .map(entry -> entry.path("name").asString())
                .toList();
    }

    /** What the API answers to root on this host. */
    public static JsonNode answer(LabHost host, String path) {
        return InProcessCli.client(host).get(path).json();
    }

    /** Starts a command of Covey that goes on. */
    public RunningProcess start(LabHost host, String label, String arguments) {
        return begin(host, label, "env " + command(BuiltProgram.nodeEnvironment(), arguments));
    }

    /** Starts a node with optimized cryptography, for sending guests or the program to other machines. */
    public RunningProcess startOptimized(LabHost host, String label, String arguments) {
        return begin(host, label, "env " + command(BuiltProgram.bulkNodeEnvironment(), arguments));
    }

    private RunningProcess begin(LabHost host, String label, String command) {
        RunningProcess running = host.start(label, command);
        started.put(host.name() + " " + label, running);
        return running;
    }

    /** What everything that was started has said last; for the report of a failure. */
    public String outputs() {
        StringBuilder all = new StringBuilder();
        started.forEach((label, running) -> {
            String output = running.output();
            all.append("==== ").append(label).append(running.alive() ? "" : " (ended)");
            all.append('\n').append(output, Math.max(0, output.length() - TAIL), output.length());
        });
        return all.toString();
    }

    /** Waits until a node that was started can do its work, whatever one that was killed left. */
    public static RunningProcess ready(LabHost host, RunningProcess node) {
        // A node that was just killed still has its file and its process id, but no command line.
        String runs = "pid=$(cat /var/lib/covey/run/ready) && grep -qa . /proc/$pid/cmdline";
        VpnTestCluster.until(host.name() + " is ready", () -> !node.alive() || host.exitOf(SHORT, runs) == 0);
        assertThat(node.alive()).as(node::output).isTrue();
        return node;
    }

    /** How a command of Covey is run, for a shell. */
    public String command(String arguments) {
        return command(BuiltProgram.environment(), arguments);
    }

    private String command(String environment, String arguments) {
        return "%s COVEY_XRAY=%s %s/bin/covey %s".formatted(environment, xray, app, arguments);
    }

    /** Starts a class of the tests, which must need nothing but Java, in a JVM of its own. */
    public RunningProcess startClass(LabHost host, Class<?> type, String arguments) {
        return startClass(host, "", type, arguments);
    }

    /** The same behind a command prefix. */
    public RunningProcess startClass(LabHost host, String wrapper, Class<?> type, String arguments) {
        String classes = Path.of(System.getProperty("covey.bench.classes", "target/test-classes"))
                .toAbsolutePath()
                .toString();
        return begin(
                host,
                type.getSimpleName() + "-" + started.size(),
                wrapper
                        + " %s/bin/java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp %s %s %s"
                                .formatted(java, classes, type.getName(), arguments));
    }

    /** Starts a TLS 1.3 site that inbounds can wear the face of. */
    public RunningProcess startSite(LabHost host, int port) {
        String keys = "/root/site-" + port;
        host.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30"
                + " -subj /CN=site.test -addext subjectAltName=DNS:site.test"
                + " -keyout %1$s.key -out %1$s.crt 2>/dev/null".formatted(keys));
        host.run("openssl pkcs12 -export -inkey %1$s.key -in %1$s.crt -out %1$s.p12 -passout pass:%2$s"
                .formatted(keys, MasqueradeSite.PASSWORD));
        return awaitOutput("serving", startClass(host, MasqueradeSite.class, port + " " + keys + ".p12"));
    }

    /** Starts the web server. */
    public RunningProcess startWeb(LabHost host) {
        return awaitOutput("serving", startClass(host, ByteServer.class, ""));
    }

    private static RunningProcess awaitOutput(String word, RunningProcess program) {
        VpnTestCluster.until("it says " + word, () -> program.output().contains(word));
        return program;
    }

    /** Starts a real sshd that takes the given public key for root; returns nothing but readiness. */
    public RunningProcess startSshd(LabHost host, String publicKey) {
        host.run("mkdir -p /root/.ssh /etc/covey-test && chmod 700 /root/.ssh && ssh-keygen -q -t"
                + " ed25519 -N '' -f /etc/covey-test/host_key && echo '"
                + publicKey
                + "' > /root/.ssh/authorized_keys && chmod 600 /root/.ssh/authorized_keys");
        RunningProcess sshd = begin(
                host,
                "sshd",
                "/usr/sbin/sshd -D -e -o UsePAM=no -o StrictModes=no -o PermitRootLogin=yes"
                        + " -h /etc/covey-test/host_key -p 22 -o PidFile=/run/sshd-test.pid"
                        + " -o 'SetEnv=COVEY_JAVA_OPTS=\"%s\"'".formatted(BuiltProgram.flags()));
        return awaitOutput("listening", sshd);
    }

    /** Returns the server name without which a node's ports for other nodes refuse every handshake. */
    public static String serverName(LabHost node) {
        return ServerNames.ofNode(Json.readTree(Json.utf8(node.run("cat /var/lib/covey/node.json")))
                .path("nodeId")
                .asString());
    }

    /** Like {@link #start}, and has the JVM write the name of each class that it loads to a file on the host. */
    public RunningProcess startLoggingClasses(LabHost host, String file, String arguments) {
        String options = "COVEY_JAVA_OPTS='";
        // The class cache would map all of its classes at the start, whether the node uses them or not.
        String logging = options + "-XX:AOTMode=off -Xlog:class+load:file=%s:none ".formatted(file);
        return begin(
                host, "node", "env " + command(BuiltProgram.nodeEnvironment().replace(options, logging), arguments));
    }
}
