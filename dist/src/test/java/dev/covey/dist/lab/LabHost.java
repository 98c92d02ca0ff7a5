package dev.covey.dist.lab;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** One machine of a lab. */
public final class LabHost {

    private final String name;
    private final VirtualLink link;
    private final String address;
    private final Path lab;
    private final List<String> hidden;
    private @Nullable Process holder;
    private long init;
    private long systemd;

    LabHost(String name, VirtualLink link, String address, Path lab, List<String> hidden) {
        this.name = name;
        this.link = link;
        this.address = address;
        this.lab = lab;
        this.hidden = hidden;
    }

    /** The host's name. */
    public String name() {
        return name;
    }

    /** Its address on the switch. */
    public String address() {
        return address;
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
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", link.net()));
        command.addAll(List.of("unshare", "-m", "-u", "-p", "-f", "bash"));
        command.add(lab.resolve("init.sh").toString());
        command.add(lab.resolve(name).toString());
        command.add(name);
        command.addAll(hidden);
        try {
            Path log = lab.resolve(name + ".boot.log");
            Process process =
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                            .start();
            BufferedReader reader =
                    new BufferedReader(
                            new java.io.InputStreamReader(
                                    process.getInputStream(), StandardCharsets.UTF_8));
            if (!"ready".equals(reader.readLine())) {
                throw new IllegalStateException(name + ": " + Files.readString(log));
            }
            holder = process;
            init = process.children().findFirst().orElseThrow().pid();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Makes systemd the first process of the host until its power fails. Call it right after boot.
     */
    public void startSystemd() {
        Assumptions.assumeTrue(
                Files.exists(Path.of("/lib/systemd/systemd"))
                        && Files.isDirectory(Path.of("/sys/fs/cgroup/systemd")),
                "needs systemd and control groups of the first version");
        RunningProcess started =
                start(
                        "systemd",
                        "bash %s %s"
                                .formatted(
                                        Objects.requireNonNull(
                                                        LabHost.class.getResource("systemd.sh"))
                                                .getPath(),
                                        link.net()));
        Awaitility.await("systemd runs")
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> {
                            systemd =
                                    started.descendant("/systemd")
                                            .map(ProcessHandle::pid)
                                            .orElse(0L);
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
        Process process = holder;
        if (process != null) {
            ShellRunner.may("kill", "-9", String.valueOf(init));
            end(process);
        }
        if (systemd != 0) {
            systemd = 0;
            ShellRunner.may(
                    "find",
                    "/sys/fs/cgroup",
                    "-type",
                    "d",
                    "-regex",
                    ".*/" + link.net() + "\\(/.*\\)?",
                    "-delete");
        }
        holder = null;
        link.remove();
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
            Process process =
                    new ProcessBuilder(entering("exec " + command))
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
        link.shorten();
        if (oneWay.isPositive()) {
            link.lengthen(oneWay);
        }
    }

    private List<String> entering(String command) {
        return List.of(
                "nsenter",
                "-t",
                String.valueOf(firstProcess()),
                "-m",
                "-u",
                "-p",
                "-n",
                "-r",
                "-w",
                "/usr/bin/env",
                "COVEY_JAVA_OPTS=" + BuiltProgram.flags(),
                "/bin/bash",
                "-c",
                command);
    }
}
