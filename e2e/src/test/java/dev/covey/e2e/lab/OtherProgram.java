package dev.covey.e2e.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.node.fixtures.ShellRunner;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.awaitility.Awaitility;

/**
 * A program that changes a server's packet rules, and that Covey has to share the server with. Each starts with its
 * default settings. A host with {@link HostCondition#DEBIAN_13} has them all.
 */
public enum OtherProgram {
    /** Refuses incoming and routed traffic. */
    UFW("", "ufw --force enable", "ufw --force disable"),

    /** Refuses incoming traffic other than SSH, and all that is routed. */
    FIREWALLD(
            "sh -c 'mkdir -p /run/dbus; [ -S /run/dbus/system_bus_socket ] || dbus-daemon --system --fork;"
                    + " exec firewalld --nofork'",
            "firewall-cmd --state",
            // Podman would ask this bus for systemd, which is not on it.
            "pkill -x firewalld; while pgrep -x firewalld; do sleep 0.1; done; pkill -x dbus-daemon; rm -r /run/dbus"),

    /** Drops routed traffic that is not its own, if forwarding was off before. */
    DOCKER(
            "dockerd --log-level warn",
            "curl -fsS --unix-socket /run/docker.sock http://docker/_ping",
            "pid=$(cat /run/docker.pid); kill $pid; while [ -e /run/docker.pid ]; do sleep 0.1; done");

    private static final Duration BOUND = Duration.ofMinutes(2);

    private final String daemon;
    private final String check;
    private final String stop;

    OtherProgram(String daemon, String check, String stop) {
        this.daemon = daemon;
        this.check = check;
        this.stop = stop;
    }

    /** Starts it, and waits until its rules are in force. */
    public void start(LabHost host) {
        Optional<RunningProcess> process = Optional.of(daemon)
                .filter(command -> !command.isEmpty())
                .map(command -> host.start(name().toLowerCase(Locale.ROOT), command));
        Awaitility.await(name() + " runs")
                .atMost(BOUND)
                .failFast(() -> process.ifPresent(
                        each -> assertThat(each.alive()).as(each::output).isTrue()))
                .untilAsserted(() -> {
                    ShellRunner.Result result = host.result(BOUND, check);
                    assertThat(result.exit())
                            .as(() -> result.output()
                                    + process.map(RunningProcess::output).orElse(""))
                            .isZero();
                });
    }

    /** Stops it, as its administrator would. */
    public void stop(LabHost host) {
        host.run(BOUND, stop);
    }
}
