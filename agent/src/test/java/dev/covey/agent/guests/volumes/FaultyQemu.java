package dev.covey.agent.guests.volumes;

import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** A real QEMU whose monitor is behind a relay that lets commands go wrong. It runs one machine at a time. */
final class FaultyQemu implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final Path runDirectory;
    private final Function<String, Optional<Fault>> faults;

    enum Fault {
        FAILS,
        /** QEMU carries the command out, but its answer never comes. */
        HANGS,
        DOES_NOTHING
    }

    /** Writes the program into {@code bin}. {@code faults} gets the name of each command. */
    FaultyQemu(Path bin, Path runDirectory, Function<String, Optional<Fault>> faults, TaskRunner tasks)
            throws IOException {
        this.runDirectory = runDirectory;
        this.faults = faults;
        Files.setPosixFilePermissions(
                Files.writeString(
                        Files.createDirectories(bin).resolve("qemu-system-x86_64"), program(listener.getLocalPort())),
                PosixFilePermissions.fromString("rwxr-xr-x"));
        tasks.executeHeavy(() -> {
            while (!listener.isClosed()) {
                try (Socket agent = listener.accept()) {
                    relay(agent);
                } catch (IOException e) {
                    // One end has closed the connection.
                }
            }
        });
    }

    private static String program(int port) {
        return """
            #!/bin/sh
            case "$*" in *qmp.sock*) socat UNIX-LISTEN:qmp.sock,fork,unlink-early TCP:127.0.0.1:%d,nodelay & esac
            for word; do
                shift
                case "$word" in unix:qmp.sock*) word="unix:real.sock,server=on,wait=off"; esac
                set -- "$@" "$word"
            done
            exec /usr/bin/qemu-system-x86_64 "$@"
            """.formatted(port);
    }

    private void relay(Socket agent) throws IOException {
        agent.setTcpNoDelay(true);
        try (Monitor qemu = new Monitor(runDirectory.resolve("real.sock"))) {
            var commands = new BufferedReader(new InputStreamReader(agent.getInputStream(), StandardCharsets.UTF_8));
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                Optional<Fault> fault = faults.apply(
                        Json.readTree(Json.utf8(line)).path("execute").asString(""));
                String answer = fault.isEmpty()
                        ? qemu.ask(line)
                        : switch (fault.get()) {
                            case FAILS -> "{\"error\": {\"desc\": \"broken\"}}\n";
                            case HANGS -> qemu.ask(line).substring(0, 1);
                            case DOES_NOTHING -> "{\"return\": {}}\n";
                        };
                agent.getOutputStream().write(Json.utf8(answer));
            }
        }
    }

    /** Runs a command of the human monitor, past the relay, and returns its output. */
    String run(String command) throws IOException {
        try (Monitor qemu = new Monitor(runDirectory.resolve("files.sock"))) {
            var _ = qemu.ask("{\"execute\": \"qmp_capabilities\"}");
            String answer = qemu.ask(Json.text(
                    Map.of("execute", "human-monitor-command", "arguments", Map.of("command-line", command))));
            return Json.readTree(Json.utf8(answer)).path("return").asString("").strip();
        }
    }

    private static final class Monitor implements AutoCloseable {
        private final SocketChannel channel;
        private final BufferedReader lines;

        Monitor(Path socket) throws IOException {
            channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
            lines = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
        }

        String ask(String command) throws IOException {
            channel.write(StandardCharsets.UTF_8.encode(command + "\n"));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode message = Json.readTree(Json.utf8(line));
                if (message.has("return") || message.has("error")) {
                    return line + "\n";
                }
            }
            throw new EOFException();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
