package dev.covey.agent.elastic.balancer.floating;

import dev.covey.agent.platform.host.ArpClient;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.LeasedAddress;
import dev.covey.agent.platform.host.VrrpListener;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.model.disk.DurableFiles;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Starts, reloads and stops the keepalived of one floating address. The keepalived process outlives the agent. Blocks;
 * for one thread.
 */
final class KeepalivedProcess {

    /** keepalived calls setgroups before it runs a script, and reports success if that fails. */
    private static final List<String> CAPABILITIES = List.of("net_admin", "net_raw", "setgid");

    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration START_POLL = Duration.ofMillis(20);
    private static final String READABLE = "rw-r--r--";

    private static final String GROUP = "224.0.0.218";

    /** Three advertisement intervals. */
    private static final Duration ADVERTISED_WITHIN = Duration.ofMillis(1200);

    /** A probe holds up the load balancers' loop, which takes a step each second. */
    private static final int STEPS_BETWEEN_PROBES = 10;

    private final Inet4Address address;
    private final Path directory;
    private final HostPrograms programs;
    private final ManagedDaemon daemon;
    private Optional<ProcessHandle> running = Optional.empty();

    /** Empty for an adopted process, so that it is reloaded once. */
    private String applied = "";

    /** The MAC address that the last probe found for the address; empty for none. */
    private String owner = "";

    private int refusalsLeft;

    KeepalivedProcess(Inet4Address address, Path directory, HostPrograms programs) {
        this.address = address;
        this.directory = directory.toAbsolutePath();
        this.programs = programs;
        this.daemon = new ManagedDaemon("keepalived", directory, CAPABILITIES);
    }

    /** Makes keepalived run with this claim. A reload keeps the address. */
    void apply(AddressSubnet subnet, AddressClaim claim) throws IOException {
        String config = config(subnet.device().getName(), claim.priority());
        String script = listeningScript(claim.ports());
        running = running.filter(daemon::runs).or(this::find);
        if (running.isEmpty()) {
            start(subnet, config, script);
        } else if (!applied.equals(config + script)) {
            write(config, script);
            programs.output("sh", "-c", "kill -HUP " + running.get().pid());
        }
        applied = config + script;
        daemon.trimLog();
    }

    /** Stops keepalived, which lets another worker take the address at once, and deletes its files. */
    void remove() throws IOException {
        daemon.remove();
    }

    /** The masters refuse two addresses that end in the same number. */
    private int routerId() {
        int last = Byte.toUnsignedInt(address.getAddress()[3]);
        return last == 0 ? 255 : last;
    }

    /** Finds the main process, whose child speaks VRRP. */
    private Optional<ProcessHandle> find() {
        return daemon.processes().stream()
                .filter(process -> process.parent().filter(daemon::runs).isEmpty())
                .filter(process -> process.children().anyMatch(daemon::runs))
                .findFirst();
    }

    /** Refuses an address for which a machine answers that is no worker. A worker that holds it also advertises it. */
    private void requireUnused(AddressSubnet subnet) throws IOException {
        if (refusalsLeft == 0) {
            Optional<ArpClient> arp = ArpClient.of(subnet.device());
            owner = arp.isPresent() ? arp.get().owner(address).orElse("") : "";
            if (owner.isEmpty()
                    || VrrpListener.hears(subnet.device(), InetAddress.ofLiteral(GROUP), address, ADVERTISED_WITHIN)) {
                return;
            }
            refusalsLeft = STEPS_BETWEEN_PROBES;
        }
        refusalsLeft--;
        throw new IOException(
                "Another machine has this address; its MAC address is %s. If that is a worker, let multicast VRRP (IP protocol 112) pass between the workers."
                        .formatted(owner));
    }

    private void start(AddressSubnet subnet, String config, String script) throws IOException {
        Path program = programs.find("keepalived")
                .orElseThrow(() -> new IOException("This worker has no keepalived. Install the keepalived package."));
        // A killed keepalived leaves its process ids behind, and the address, which another worker has taken by now.
        daemon.remove();
        if (subnet.has(address)) {
            new LeasedAddress(address, subnet.device().getIndex()).release();
        }
        requireUnused(subnet);
        write(config, script);
        Path run = daemon.runDirectory();
        List<String> arguments = List.of(
                "--dont-fork",
                "--log-console",
                "--no-syslog",
                "--vrrp",
                "--use-file=" + directory.resolve("keepalived.conf"),
                "--pid=" + run.resolve("main.pid"),
                "--vrrp_pid=" + run.resolve("vrrp.pid"));
        Process started = daemon.start(program, arguments, Map.of("TMPDIR", run.toString()));
        for (long i = 0; !Files.exists(run.resolve("vrrp.pid")); i++) {
            if (!started.isAlive() || i > START_TIMEOUT.dividedBy(START_POLL)) {
                started.destroyForcibly();
                List<String> log = Files.readAllLines(daemon.log(), StandardCharsets.ISO_8859_1);
                throw new IOException("keepalived does not start. " + (log.isEmpty() ? "" : log.getLast()));
            }
            TaskRunner.pause(START_POLL);
        }
    }

    private void write(String config, String script) throws IOException {
        DurableFiles.createPrivateDirectories(directory);
        DurableFiles.write(directory.resolve("listening.sh"), script, READABLE);
        DurableFiles.write(directory.resolve("keepalived.conf"), config, READABLE);
    }

    /** Notices a dead HAProxy even while the agent is down. */
    private static String listeningScript(List<Integer> ports) {
        String filter = ports.stream().map(port -> "sport = :" + port).collect(Collectors.joining(" or "));
        return ports.isEmpty() ? "exit 1\n" : "[ -n \"$(ss -Hltn '%s')\" ]\n".formatted(filter);
    }

    /**
     * An unresponsive holder is replaced after four advertisement intervals. The group is not VRRP's usual one, where
     * the router id could be a real router's. The repeated announcement repairs ARP caches after a partition, in which
     * two workers held the address.
     */
    private String config(String device, int priority) {
        return """
            global_defs {
                vrrp_version 3
                vrrp_mcast_group4 %s
                vrrp_garp_master_delay 1
                vrrp_garp_master_refresh 10
                vrrp_garp_lower_prio_delay 1
                max_auto_priority -1
            }
            vrrp_script listening {
                script "/bin/sh ../listening.sh"
                interval 1
                timeout 10
                fall 1
                rise 1
            }
            vrrp_instance floating {
                interface %s
                virtual_router_id %d
                priority %d
                advert_int 0.4
                preempt_delay 3
                virtual_ipaddress {
                    %s/32
                }
                track_script {
                    listening
                }
            }
            """.formatted(GROUP, device, routerId(), priority, address.getHostAddress());
    }
}
