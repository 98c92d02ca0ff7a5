package dev.covey.cli.command.cluster.settings;

import dev.covey.cli.api.Api;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the SSH connection under which this process runs, also through {@code sudo}. */
public final class SshLogin {
    private static final Pattern CONNECTION =
            Pattern.compile("(?:^|\0)SSH_CONNECTION=([0-9a-f.:]+) [0-9]+ ([0-9a-f.:]+) ([0-9]{1,5})\0");

    /** The index of {@code starttime} in /proc/PID/stat, counted after the command's name. */
    private static final int START_TIME = 19;

    private static final int MILLIS_PER_TICK = 10;

    private SshLogin() {}

    /** Returns the connection's addresses and age, as the firewall API takes them. */
    public static Optional<Api.ApplyFirewallRequest.Ssh> find() {
        Optional<Api.ApplyFirewallRequest.Ssh> login = Optional.empty();
        for (var process = Optional.of(ProcessHandle.current());
                process.isPresent();
                process = process.get().parent()) {
            Matcher connection = CONNECTION.matcher(read(process.get().pid() + "/environ"));
            if (connection.find()) {
                // The parent of the outermost match is the sshd that serves the TCP connection.
                login = Optional.of(new Api.ApplyFirewallRequest.Ssh()
                        .client(connection.group(1))
                        .server(connection.group(2))
                        .port(Integer.parseInt(connection.group(3)))
                        .ageMillis(ageMillis(process.get().parent().orElse(process.get()))));
            }
        }
        return login;
    }

    /** The JDK's start time of a process can be a second off and moves with the wall clock. */
    private static int ageMillis(ProcessHandle process) {
        String stat = read(process.pid() + "/stat");
        String uptime = read("uptime");
        if (stat.isEmpty() || uptime.isEmpty()) {
            return Integer.MAX_VALUE;
        }
        long started = Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[START_TIME]);
        long now = Long.parseLong(uptime.split(" ")[0].replace(".", ""));
        return Math.clamp((now - started) * MILLIS_PER_TICK, 0, Integer.MAX_VALUE);
    }

    private static String read(String file) {
        try {
            return Files.readString(Path.of("/proc", file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // another user's process, or not Linux
        }
    }
}
