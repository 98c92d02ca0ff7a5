package dev.covey.e2e.bench;

import static org.awaitility.Awaitility.await;

import dev.covey.node.bundle.PackageBuilder;
import dev.covey.node.directory.DataDirectory;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The program as it is installed: a copy of its own, in a folder for the time of a measurement. */
final class BenchInstallation {

    private static final long BOUND_SECONDS = 120;

    private final Path home;
    private final Path log;

    /** A node that runs. */
    record Node(Process process, double readyMillis) implements AutoCloseable {

        /** The resident memory of the Java process, in bytes. */
        long memory() {
            return resident(process.toHandle());
        }

        /** The same with etcd and the VPN core. */
        long memoryOfAll() {
            return memory() + process.descendants().mapToLong(Node::resident).sum();
        }

        /** Returns the Java process and its children. */
        List<ProcessHandle> processes() {
            return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .toList();
        }

        static long resident(ProcessHandle process) {
            return statusBytes(process, "VmRSS:");
        }

        /** Returns the resident bytes without the pages of files, which the kernel can evict and processes share. */
        static long anonymous(ProcessHandle process) {
            return statusBytes(process, "RssAnon:");
        }

        private static long statusBytes(ProcessHandle process, String field) {
            try (Stream<String> status = Files.lines(Path.of("/proc/" + process.pid() + "/status"))) {
                return status.filter(line -> line.startsWith(field))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) << 10)
                        .sum();
            } catch (IOException e) {
                return 0;
            }
        }

        @Override
        public void close() {
            process.destroy();
            try {
                if (!process.waitFor(BOUND_SECONDS, TimeUnit.SECONDS)) {
                    process.destroyForcibly().waitFor();
                }
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    /** A program and the data of a cluster of one server. */
    record Home(BenchInstallation installation, Path data, int ports) {

        /** Starts it, as always after the first time. */
        Node up() {
            return installation.node(data, onLoopback(ports, "up"));
        }

        /** Starts a worker beside it, of which nothing is left when it ends. */
        Node worker() {
            String string =
                    covey("join-info", "--role", "worker").lines().toList().getLast();
            Path own = data.resolveSibling("worker");
            return installation.node(own, onLoopback(freeBase(), "join", string, "--node-name", "w1"));
        }

        /** Asks the cluster something. */
        String covey(String... arguments) {
            List<String> all = new ArrayList<>(List.of(arguments));
            all.addAll(List.of("--data-dir", data.toString()));
            return installation.run(installation.command(all.toArray(String[]::new)));
        }
    }

    private BenchInstallation(Path home, Path log) {
        this.home = home;
        this.log = log;
    }

    /** Copies the program that the property {@code covey.app} names, with the class caches of a checkout. */
    static BenchInstallation built(Path directory) {
        return copy(directory, "server");
    }

    /** The same with the caches of an installation, which has one for workers too. */
    static BenchInstallation installed(Path directory) {
        return copy(directory, "");
    }

    private static BenchInstallation copy(Path directory, String caches) {
        Path home = directory.resolve("app");
        BenchInstallation copy = new BenchInstallation(home, directory.resolve("log.txt"));
        copy.run(List.of("cp", "-a", System.getProperty("covey.app"), home.toString()));
        copy.run(List.of("rm", "-rf", home.resolve("cache").toString()));
        copy.run(List.of(home.resolve("bin/covey-warm").toString(), caches));
        // Otherwise each master would pack the program for new servers while it is measured.
        new PackageBuilder(home, home.resolve("cache")).prepare();
        return copy;
    }

    /** Starts for the first time, which makes a cluster with a route, an inbound and a user. */
    Home founded(Path data) {
        int ports = freeBase();
        // Nobody is there to be imitated: that is said, and the inbound is made all the same.
        String[] up = {"up", "--masquerade", "127.0.0.1:9"};
        Home founded = new Home(this, data, ports);
        try (Node _ = node(data, onLoopback(ports, up))) {
            // Probes would withdraw the inbound, and subscriptions would be measured empty.
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .untilAsserted(() -> founded.covey("inbound", "update", "inbound-1", "--no-probes"));
        }
        return founded;
    }

    /** Starts a node and waits until it is ready. */
    Node node(Path data, String... arguments) {
        List<String> command = command(arguments);
        command.addAll(List.of("--data-dir", data.toString()));
        long began = System.nanoTime();
        Process process = start(command);
        while (!new DataDirectory(data).isReady()) {
            if (!process.isAlive() || (System.nanoTime() - began) / 1e9 > BOUND_SECONDS) {
                process.destroyForcibly();
                throw failed(command);
            }
            TaskRunner.pause(Duration.ofMillis(2));
        }
        return new Node(process, (System.nanoTime() - began) / 1e6);
    }

    /** Arguments that put a node on loopback, from the port on. */
    static String[] onLoopback(int base, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        for (String option : List.of("--listen", "--link0", "--public-address")) {
            all.addAll(List.of(option, "127.0.0.1"));
        }
        all.addAll(List.of("--port-base", Integer.toString(base)));
        return all.toArray(String[]::new);
    }

    /** The first of twenty ports that nobody uses; others begin to look elsewhere. */
    static int freeBase() {
        int first = 21_000 + (int) (ProcessHandle.current().pid() % 200) * 20;
        for (int base = first; base < 30_000; base += 20) {
            if (free(base, base + 20)) {
                return base;
            }
        }
        throw new IllegalStateException("There are no twenty free ports in a row.");
    }

    private static boolean free(int from, int to) {
        for (int port = from; port < to; port++) {
            if (!free(port)) {
                return false;
            }
        }
        return true;
    }

    private static boolean free(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    Path home() {
        return home;
    }

    List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(home.resolve("bin/covey").toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    private Process start(List<String> command) {
        try {
            return new ProcessBuilder(command)
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private IllegalStateException failed(List<String> command) {
        String printed;
        try {
            printed = Files.readString(log);
        } catch (IOException e) {
            printed = e.toString();
        }
        String tail = printed.substring(Math.max(0, printed.length() - 2000));
        return new IllegalStateException(command + " failed. The end of its log:\n" + tail);
    }

    String run(List<String> command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            byte[] printed = process.getInputStream().readAllBytes();
            if (process.waitFor() != 0) {
                throw failed(command);
            }
            return new String(printed, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
