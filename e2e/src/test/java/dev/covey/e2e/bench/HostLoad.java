package dev.covey.e2e.bench;

import dev.covey.e2e.lab.LabHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What the processes of some test hosts have used since they started, in sum.
 *
 * @param residentBytes counts shared pages for each process, as separate servers would
 * @param anonymousBytes the resident bytes that no file backs
 * @param networkBytes sent and received on {@code eth0}, with headers
 */
record HostLoad(double processorSeconds, long residentBytes, long anonymousBytes, long networkBytes) {

    static HostLoad of(List<LabHost> hosts) {
        return of(hosts, "java|etcd|xray");
    }

    /** Counts the processes whose program's name ends with a match of the pattern. */
    static HostLoad of(List<LabHost> hosts, String programs) {
        List<ProcessHandle> processes = hosts.stream()
                .flatMap(host -> host.processes().stream())
                .filter(process -> process.info().command().orElse("").matches(".*(" + programs + ")"))
                .toList();
        return new HostLoad(
                processorSeconds(processes),
                processes.stream().mapToLong(BenchInstallation.Node::resident).sum(),
                processes.stream().mapToLong(BenchInstallation.Node::anonymous).sum(),
                hosts.stream().mapToLong(HostLoad::networkBytes).sum());
    }

    /** User and system time of the processes and of their children that have ended (proc_pid_stat(5)). */
    static double processorSeconds(List<ProcessHandle> processes) {
        long ticks = 0;
        for (ProcessHandle process : processes) {
            try {
                String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
                List<String> fields =
                        List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "));
                ticks += fields.subList(11, 15).stream()
                        .mapToLong(Long::parseLong)
                        .sum();
            } catch (IOException _) {
                // It has ended, and its parent counts it.
            }
        }
        return Duration.ofMillis(ticks * 10).toMillis() / 1e3;
    }

    private static long networkBytes(LabHost host) {
        try {
            return Files.readAllLines(host.path("/proc/1/net/dev")).stream()
                    .filter(line -> line.strip().startsWith("eth0:"))
                    .map(line -> line.strip().split("[ :]+"))
                    .mapToLong(columns -> Long.parseLong(columns[1]) + Long.parseLong(columns[9]))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
