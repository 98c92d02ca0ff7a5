package dev.covey.e2e.bench;

import static org.awaitility.Awaitility.await;

import dev.covey.pki.ca.PlaceholderCertificate;
import dev.covey.runtime.net.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Runs an HAProxy with a configuration that is written by hand, on these ports of an IPv4 address. */
record PlainHaproxy(Process process, Path directory, String address, List<Integer> ports) implements AutoCloseable {

    static final Path PROGRAM = Path.of("/usr/sbin/haproxy");

    /** Checks are rare, or those of the load balancers that wait for their turn would slow the measured one. */
    static final int CHECK_SECONDS = 20;

    private static final String DEFAULTS = """
            defaults
                mode http
                timeout connect 5s
                timeout client 1m
                timeout server 1m
            """;

    /** Starts two web servers that answer every request with 1 KiB, and take little of the processors. */
    static PlainHaproxy instances(Path directory, String address) throws IOException {
        List<Integer> ports = FreePorts.free(2);
        String sections = """
                global
                    nbthread 1
                frontend instances
                    bind %s:%d,%s:%d
                    http-request return status 200 content-type text/plain string %s
                """.formatted(address, ports.get(0), address, ports.get(1), "x".repeat(1024));
        return start(directory, sections, address, ports);
    }

    /** Starts a load balancer for these instances, with a backend for each host that has the given options. */
    PlainHaproxy balancer(List<String> hosts, String options) throws IOException {
        int port = FreePorts.free();
        Path certificate =
                Files.writeString(directory.resolve(port + ".pem"), PlaceholderCertificate.pem(Instant.now()));
        Path map = Files.write(
                directory.resolve(port + ".map"),
                hosts.stream().map(host -> host + " " + host).toList());
        String backends = hosts.stream()
                .map(host -> """
                        backend %s
                            balance roundrobin
                            %s
                            option httpchk GET /
                            default-server check inter %ds
                            server one %s:%d
                            server two %s:%d
                        """.formatted(host, options, CHECK_SECONDS, address, ports.get(0), address, ports.get(1)))
                .collect(Collectors.joining());
        String frontend = """
                frontend https
                    bind 127.0.0.1:%d ssl crt %s alpn h2,http/1.1
                    option forwardfor
                    http-request set-header X-Forwarded-Proto https
                    use_backend %%[req.hdr(host),lower,map(%s)]
                """.formatted(port, certificate, map);
        return start(directory, frontend + backends, "127.0.0.1", List.of(port));
    }

    private static PlainHaproxy start(Path directory, String sections, String address, List<Integer> ports)
            throws IOException {
        Path file = Files.writeString(directory.resolve(ports.getFirst() + ".cfg"), DEFAULTS + sections);
        // Linux shares the processors among sessions, and Covey's HAProxy has its own.
        Process process = new ProcessBuilder("setsid", PROGRAM.toString(), "-db", "-f", file.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> new Socket(InetAddress.ofLiteral(address), ports.getFirst()).close());
        return new PlainHaproxy(process, directory, address, ports);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
