package dev.covey.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.cli.client.CliException;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.e2e.lab.TestImages;
import dev.covey.model.json.Json;
import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A master and workers that run virtual machines and containers, with the images "tiny" and "web". */
public final class GuestLab {

    /** The options of the smallest virtual machine that boots. */
    public static final String TINY = "--vm --image tiny --memory 128M --disk 64M";

    private static final Duration BOUND = Duration.ofMinutes(2);

    public final TestMachines machines;
    public final LabHost master;
    private final Map<LabHost, Integer> numbers = new HashMap<>();
    private final boolean systemd;
    private final HostCondition[] conditions;
    private int starts;

    /**
     * Starts a cluster of one.
     *
     * @param worker whether the master is a worker as well
     */
    public GuestLab(TestMachines machines, boolean worker, HostCondition... conditions) {
        this(machines, worker, false, conditions);
    }

    /** Starts a cluster of one whose nodes are systemd services, as they are in production. */
    public static GuestLab underSystemd(TestMachines machines) {
        return new GuestLab(machines, true, true);
    }

    /** The same with a master that is no worker. */
    public static GuestLab masterUnderSystemd(TestMachines machines, HostCondition... conditions) {
        return new GuestLab(machines, false, true, conditions);
    }

    private GuestLab(TestMachines machines, boolean worker, boolean systemd, HostCondition... conditions) {
        this.conditions = conditions;
        String tiny = TestImages.path("tiny.qcow2");
        TestMachines.needPodman();
        this.machines = machines;
        this.systemd = systemd;
        master = host("master");
        String create = "create lab --node-name master" + (worker ? "" : " --no-worker");
        if (systemd) {
            covey(create + " --service");
        } else if (worker) {
            TestMachines.ready(master, machines.startOptimized(master, "create", create));
        } else {
            TestMachines.ready(master, machines.start(master, "create", create));
        }
        PodmanSetup.image(master, "/root/web.tar");
        covey("image import web /root/web.tar");
        covey("image import tiny " + tiny);
        if (worker) {
            awaitCapacity(master);
        }
    }

    /** Boots another machine that is prepared for guests, without a node. */
    public LabHost host(String name) {
        LabHost host = machines.host(name, numbers.size() + 1, conditions);
        numbers.put(host, numbers.size() + 1);
        if (systemd) {
            host.startSystemd();
        }
        prepare(host);
        return host;
    }

    private void prepare(LabHost host) {
        PodmanSetup.prepare(host);
        // Puts the host's own card into a bridge, as on a Proxmox VE host.
        host.run("""
                ip link add vmbr0 type bridge && ip link set vmbr0 address 02:77:00:00:00:%1$02x
                ip address flush dev eth0 && ip link set eth0 master vmbr0 && ip link set vmbr0 up
                ip address add 10.77.0.%1$d/24 dev vmbr0
                """.formatted(numbers.get(host)));
    }

    /** Adds workers, which have a bridge vmbr0 on the lab's switch. */
    public List<LabHost> workers(String... names) {
        List<LabHost> hosts = Stream.of(names).map(this::host).toList();
        String string = machines.value(master, "join-info --role worker --uses " + names.length);
        for (LabHost host : hosts) {
            String join = "join --node-name %s %s".formatted(host.name(), string);
            if (systemd) {
                machines.covey(host, join + " --service");
            } else {
                machines.startOptimized(host, "join", join);
            }
        }
        hosts.forEach(this::awaitCapacity);
        return hosts;
    }

    private void awaitCapacity(LabHost host) {
        VpnTestCluster.until(
                host.name() + " offers virtual machines",
                () -> api("nodes/" + host.name()).path("machines").isObject() && isReady(host));
    }

    private boolean isReady(LabHost host) {
        return api("nodes/" + host.name()).at("/status/state").asString().equals("Ready");
    }

    /** Kills Covey's own process on a host, and nothing that it has started. */
    public void killAgent(LabHost host) {
        host.run("kill -9 $(cat /var/lib/covey/run/ready)");
    }

    /** Stops Covey's own process on a host for longer than its sessions last. */
    public static void pause(LabHost host) {
        host.run("pid=$(cat /var/lib/covey/run/ready); kill -STOP $pid; sleep 12; kill -CONT $pid");
    }

    /** Starts a snapshot of a volume on the master, and runs a script once its guard waits or a "sleep 100" runs. */
    public void duringFreeze(String volume, String script) {
        String watch = """
                pid=$(cat /var/lib/covey/run/ready); echo watching
                for _ in $(seq 6000); do
                    pgrep -f '^timeout -s KILL . sh -c read|^sleep 100$' && break
                    sleep 0.01
                done
                %s
                echo interrupted
                """.formatted(script);
        master.run("cat >/root/interrupt <<'END'\n%sEND".formatted(watch));
        try (RunningProcess watcher = master.start("interrupt-" + ++starts, "sh /root/interrupt")) {
            VpnTestCluster.until("it watches", () -> watcher.output().contains("watching"));
            machines.start(master, "snapshot-" + starts, "volume snapshot " + volume + " interrupted");
            VpnTestCluster.until("it has struck", () -> watcher.output().contains("interrupted"));
        }
    }

    /** Waits until no snapshot is being taken, and checks that a volume has none. */
    public void assertNoSnapshot(String volume) {
        await("the snapshot has failed")
                .atMost(BOUND)
                .ignoreExceptions()
                .until(() -> api("operations")
                        .path("items")
                        .valueStream()
                        .noneMatch(
                                each -> each.at("/status/result").asString("").isEmpty()));
        assertThat(covey("volume snapshots " + volume)).doesNotContain("interrupted");
    }

    /** Starts an operation and returns its id. */
    public String start(String arguments) {
        return Json.readTree(Json.utf8(covey(arguments + " --no-wait -o json")))
                .path("id")
                .asString();
    }

    /** Waits until an operation has ended, and returns its status. */
    public JsonNode awaitEnd(String operation) {
        await("the end of " + operation)
                .atMost(BOUND.multipliedBy(2))
                .ignoreExceptions()
                .until(() -> !api("operations/" + operation)
                        .at("/status/result")
                        .asString("")
                        .isEmpty());
        return api("operations/" + operation).path("status");
    }

    /** Starts Covey on a host again, and waits until the master has heard from it. */
    public void startAgent(LabHost host) {
        host.run("rm -f /var/lib/covey/run/ready");
        TestMachines.ready(host, machines.startOptimized(host, "server-" + ++starts, "server"));
        VpnTestCluster.until(host.name() + " is back", () -> isReady(host));
    }

    /** Boots a host that is off, and waits until the master has heard from it. */
    public void powerOn(LabHost host) {
        boot(host);
        if (systemd) {
            host.run("systemctl start multi-user.target");
            VpnTestCluster.until(host.name() + " is back", () -> isReady(host));
        } else {
            startAgent(host);
        }
    }

    /** Boots a host that is off, without starting Covey. */
    public void boot(LabHost host) {
        host.boot();
        if (systemd) {
            host.startSystemd();
        }
        prepare(host);
    }

    /** Runs a command that must succeed. */
    public String covey(String arguments) {
        return machines.covey(master, arguments);
    }

    /** Runs a command that must fail, and returns what it says. */
    public String refused(String arguments) {
        ShellRunner.Result result = machines.run(master, arguments);
        assertThat(result.exit())
                .as("exit code of '%s': %s", arguments, result.output())
                .isNotZero();
        return result.output();
    }

    public JsonNode api(String path) {
        return TestMachines.asked(master, path);
    }

    /** Restores the entry of the trash whose name starts with a prefix, and returns that name. */
    public String restoreFromTrash(String prefix) {
        List<String> names = TestMachines.trash(master).stream()
                .filter(name -> name.startsWith(prefix))
                .toList();
        assertThat(names).as("entries of the trash that start with %s", prefix).hasSize(1);
        covey("trash restore " + names.getFirst());
        return names.getFirst();
    }

    /** Returns the name of an instance's worker. */
    public String workerOf(String instance) {
        return api("instances/" + instance).at("/status/nodeName").asString();
    }

    /** Waits until an instance is in a state, such as {@code Running}. */
    public void awaitState(String instance, String state) {
        VpnTestCluster.until(
                instance + " is " + state,
                () -> api("instances/" + instance)
                        .at("/status/state")
                        .asString()
                        .equals(state));
    }

    /** Runs a script in a container, or through the guest agent in a virtual machine. */
    public String exec(String instance, String script) {
        ShellRunner.Result result = tryExec(instance, script);
        assertThat(result.exit())
                .as("exit code of '%s' in %s: %s", script, instance, result.output())
                .isZero();
        return result.output().strip();
    }

    /** Uses the API directly, which costs a tenth of a command as a process. */
    private ShellRunner.Result tryExec(String instance, String script) {
        StringBuilder output = new StringBuilder();
        try (InputStream events = InProcessCli.client(master)
                .events(
                        "/v1/clusters/self/instances/%s/commands".formatted(instance),
                        Map.of("command", List.of("/bin/sh", "-c", script)))) {
            for (String line : new String(events.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(each -> each.startsWith("data:"))
                    .toList()) {
                JsonNode data = Json.readTree(Json.utf8(line.substring("data:".length())));
                output.append(new String(
                                Base64.getDecoder().decode(data.path("data").asString("")), StandardCharsets.UTF_8))
                        .append(data.path("why").asString(""));
                if (data.has("code")) {
                    return new ShellRunner.Result(data.path("code").asInt(), output.toString());
                }
            }
        } catch (IOException | CliException e) {
            output.append(e.getMessage());
        }
        return new ShellRunner.Result(-1, output.toString());
    }

    /** Waits until a script succeeds in an instance, and returns its output. */
    public String awaitExec(String instance, String script) {
        AtomicReference<ShellRunner.Result> last = new AtomicReference<>();
        await("'%s' in %s".formatted(script, instance))
                .atMost(BOUND)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    ShellRunner.Result result = tryExec(instance, script);
                    last.set(result);
                    assertThat(result.exit())
                            .as(() -> result.output() + "\n" + machines.tried(master, "instance list"))
                            .isZero();
                });
        return Objects.requireNonNull(last.get()).output().strip();
    }

    /** Waits until a virtual machine has its address and its data partition. */
    public void awaitBoot(String instance) {
        awaitExec(
                instance,
                "grep -q /data /proc/mounts && ip route | grep -q default && netstat -ltn | grep -q" + " :80");
    }

    /** Returns how many QEMU processes run on a host. */
    public static int qemuCount(LabHost host) {
        return Integer.parseInt(host.run("pgrep -c -r R,S,D,T qemu-system || :").strip());
    }

    /** Returns the names of the files in a host's default pool. */
    public static List<String> disks(LabHost host) {
        return host.run("ls /var/lib/covey/guests/volumes/data 2>/dev/null || :")
                .lines()
                .toList();
    }
}
