package dev.covey.e2e.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.node.fixtures.ShellRunner;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** One machine of a lab. */
public final class LabHost {

    /** The directories of the machine in which hosts find the tests' files, Java, the program and its helpers. */
    private static final List<String> NEEDED = Stream.of("java.io.tmpdir", "java.home", "covey.root", "covey.cache")
            .flatMap(property -> Stream.ofNullable(System.getProperty(property)))
            .toList();

    private final Set<Path> nodeLogs = ConcurrentHashMap.newKeySet();
    private final String name;
    private final VirtualLink link;
    private final Set<HostCondition> conditions;
    private final Optional<VolatileDisk> disk;
    private final Path lab;
    private final String layers;
    private final List<String> hidden;
    private @Nullable Process holder;
    private @Nullable ProcessorLimit processor;
    private List<String> clock = List.of();
    private long init;
    private volatile long systemd;

    /** Creates a host whose files begin as {@code layers}, the lower directories of an overlay. */
    LabHost(
            String name,
            VirtualLink link,
            Set<HostCondition> conditions,
            Path lab,
            String layers,
            List<String> hidden) {
        this.name = name;
        this.link = link;
        this.conditions = conditions;
        this.lab = lab;
        this.layers = layers;
        this.hidden = hidden;
        this.disk = conditions.contains(HostCondition.VOLATILE_DISK)
                ? Optional.of(new VolatileDisk(lab.resolve(name)))
                : Optional.empty();
        if (conditions.contains(HostCondition.TENTH_OF_A_CORE)) {
            limitProcessor(0.1);
        }
    }

    /** The host's name. */
    public String name() {
        return name;
    }

    /** The address that hosts on the switch dial. An IPv6 address has no brackets. */
    public String address() {
        return link.publicAddress();
    }

    /** The address of its interface, which differs from {@link #address()} behind NAT. */
    public String privateAddress() {
        return link.privateAddress();
    }

    /** The IPv6 address of a host that has one, without brackets. */
    public String ipv6Address() {
        return link.ipv6Address();
    }

    /** Limits all of its processes together to so many cores, now and after each boot. */
    public void limitProcessor(double cores) {
        if (processor == null) {
            processor = new ProcessorLimit(link.net());
            if (holder != null) {
                ShellRunner.must("ip", "netns", "pids", link.net()).lines().forEach(processor::add);
            }
        }
        processor.set(cores);
    }

    /**
     * Sets how far its clock is ahead, or behind if negative, for the commands that the test starts from now on. Go
     * programs, such as etcd and Xray, still see the right time.
     */
    public void setClock(Duration offset) {
        clock = FakeWallClock.environment(offset);
    }

    /** Mounts the control groups that hold its processor limit, as a real host has them. */
    public void showProcessorLimit() {
        run(Objects.requireNonNull(processor).mountCommand());
    }

    /** Blocks all writes to its files. Needs {@link HostCondition#VOLATILE_DISK}. */
    public void freezeDisk() {
        disk.orElseThrow().freeze();
    }

    /** Undoes {@link #freezeDisk()}. */
    public void thawDisk() {
        disk.orElseThrow().thaw();
    }

    /** Gives it another address, such as {@code 203.0.113.21/24}, now and at each boot. */
    public void address(String added) {
        link.address(added);
    }

    /** Gives it a route, such as {@code 203.0.113.0/24 dev eth0}, now and at each boot. */
    public void route(String route) {
        link.route(route);
    }

    /** Where the host's path lies for the test itself; only what the host wrote is there. */
    public Path written(String path) {
        return lab.resolve(name).resolve("upper").resolve(path.substring(1));
    }

    /** Where the test finds a path as the running host sees it, sockets included. */
    public Path path(String path) {
        return Path.of("/proc/" + firstProcess() + "/root" + path);
    }

    /** Starts the host, with what its boot starts; its files are as they were. */
    public void boot() {
        link.build();
        disk.ifPresent(VolatileDisk::mount);
        List<String> command = limited();
        command.addAll(List.of("ip", "netns", "exec", link.net()));
        command.addAll(List.of("unshare", "-m", "-u", "-p", "-f", "bash"));
        command.add(lab.resolve("init.sh").toString());
        command.add(lab.resolve(name).toString());
        command.add(name);
        command.add(conditions.contains(HostCondition.UNLISTED_HOST_NAME) ? "" : name);
        command.addAll(List.of(layers, String.join(":", NEEDED)));
        command.addAll(hidden);
        try {
            Path log = lab.resolve(name + ".boot.log");
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            BufferedReader reader =
                    new BufferedReader(new java.io.InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
            if (!"ready".equals(reader.readLine())) {
                throw new IllegalStateException(name + ": " + Files.readString(log));
            }
            holder = process;
            init = process.children().findFirst().orElseThrow().pid();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes systemd the first process of the host until its power fails. Call it right after each boot. */
    public void startSystemd() {
        Assumptions.assumeTrue(
                Files.exists(Path.of("/lib/systemd/systemd")) && Files.isDirectory(Path.of("/sys/fs/cgroup/systemd")),
                "needs systemd and control groups of the first version");
        RunningProcess started = start(
                "systemd",
                "bash %s %s %s"
                        .formatted(
                                Objects.requireNonNull(LabHost.class.getResource("systemd.sh"))
                                        .getPath(),
                                link.net(),
                                String.join(" ", NEEDED)));
        Awaitility.await("systemd runs").atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            systemd = started.descendant("/systemd").map(ProcessHandle::pid).orElse(0L);
            assertThat(tried(Duration.ofSeconds(10), "systemctl is-system-running"))
                    .as(started::output)
                    .startsWith("running");
        });
    }

    private long firstProcess() {
        return systemd == 0 ? init : systemd;
    }

    /** The power fails: it is silent, and every process dies at once. */
    public void powerOff() {
        link.cut();
        disk.ifPresent(VolatileDisk::fail);
        Process process = holder;
        if (process != null) {
            ShellRunner.may("kill", "-9", String.valueOf(init));
            end(process);
        }
        if (systemd != 0) {
            systemd = 0;
            ShellRunner.may(
                    "find", "/sys/fs/cgroup", "-type", "d", "-regex", ".*/" + link.net() + "\\(/.*\\)?", "-delete");
        }
        holder = null;
        link.remove();
        if (conditions.contains(HostCondition.WRONG_CLOCK)) {
            setClock(Duration.ofDays(365));
        }
    }

    /** Shuts a host with systemd down in the normal way: all units stop, the disk is synced, and the power goes off. */
    public void shutDown() {
        try {
            run(Duration.ofMinutes(7), "systemctl start shutdown.target && sync -f /");
        } finally {
            powerOff();
        }
    }

    /** Saves the logs of its node, and powers it off for good. */
    void remove() {
        nodeLogs.forEach(log -> NodeLogs.save(String.valueOf(log.getFileName()), log));
        NodeLogs.save(name + ".units.log", written("/var/log/units.log"));
        NodeLogs.save(name + ".service.log", written("/var/lib/covey/log/covey.log"));
        powerOff();
        if (processor != null) {
            processor.remove();
        }
    }

    private static void end(Process process) {
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until a host with systemd has shut down by itself, and then cuts its power. */
    public void awaitPowerOff() {
        try {
            run(Duration.ofMinutes(2), "until systemctl is-active -q poweroff.target; do sleep 0.2; done; sync -f /");
        } finally {
            powerOff();
        }
    }

    /** Returns whether a host with systemd has stopped all units for a reboot. The test must then cycle its power. */
    public boolean awaitsReboot() {
        return exitOf(Duration.ofSeconds(30), "systemctl is-active -q reboot.target && sync -f /") == 0;
    }

    /** Power off and on again. */
    public void reboot() {
        powerOff();
        boot();
    }

    /** Runs a shell command to its end, as root; killed after the bound. */
    public String run(Duration bound, String command) {
        List<String> all = entering(command);
        return ShellRunner.run(bound, all).orThrow(all);
    }

    /** Runs a shell command that must succeed within half a minute. */
    public String run(String command) {
        return run(Duration.ofSeconds(30), command);
    }

    /** Runs a shell command and returns how it ended. */
    public ShellRunner.Result result(Duration bound, String command) {
        return ShellRunner.run(bound, entering(command));
    }

    /** Runs a shell command and returns its exit code. */
    public int exitOf(Duration bound, String command) {
        return result(bound, command).exit();
    }

    /** Runs a shell command and returns its output whether it succeeded or not. */
    public String tried(Duration bound, String command) {
        return result(bound, command).output();
    }

    /** Starts a shell command that goes on; its output goes to a file that is returned. */
    public RunningProcess start(String label, String command) {
        try {
            Path log = lab.resolve(name + "." + label + ".log");
            if (command.contains("bin/covey ")) {
                nodeLogs.add(log);
            }
            Process process = new ProcessBuilder(entering("exec " + command))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            process.getOutputStream().close();
            return new RunningProcess(process, log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Cuts the host off the switch, both ways; {@link #plug()} undoes it. */
    public void unplug() {
        link.unplug();
    }

    /** Joins the host to the switch again. */
    public void plug() {
        link.plug();
    }

    /** Moves the host away from all others, so far one way; zero brings it back. */
    public void away(Duration oneWay) {
        away(oneWay, 0);
    }

    /** The same over a link that loses a share of its frames, from 0 to 1. Call it again after each boot. */
    public void away(Duration oneWay, double loss) {
        link.shorten();
        if (oneWay.isPositive()) {
            link.lengthen(oneWay, loss);
        }
    }

    /** Returns whether the content of a process's {@code /proc/PID/cgroup} places it under this host's systemd. */
    public boolean ownsControlGroup(String groups) {
        return groups.contains("/" + link.net() + "/");
    }

    /** Returns the processes in the host's network. */
    public List<ProcessHandle> processes() {
        return ShellRunner.must("ip", "netns", "pids", link.net())
                .lines()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .toList();
    }

    /** Returns a factory of threads whose sockets belong to this host. */
    public ThreadFactory threads() {
        return new NetworkThreads(link.net());
    }

    private List<String> entering(String command) {
        List<String> all = limited();
        all.addAll(List.of("nsenter", "-t", String.valueOf(firstProcess())));
        all.addAll(List.of("-m", "-u", "-p", "-n", "-r", "-w", "/usr/bin/env"));
        all.add("COVEY_JAVA_OPTS=" + BuiltProgram.flags());
        all.add("PODMAN_IGNORE_CGROUPSV1_WARNING=1"); // they are the machine's, and its warning would be in every
        // output
        all.addAll(clock);
        all.addAll(List.of("/bin/bash", "-c", command));
        return all;
    }

    /** The start of a command line that is subject to the host's processor limit. */
    private List<String> limited() {
        return new ArrayList<>(processor == null ? List.of() : processor.prefix());
    }
}
