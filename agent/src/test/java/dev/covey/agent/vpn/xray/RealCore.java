package dev.covey.agent.vpn.xray;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The programs that these tests run for real, where they are to be had. */
final class RealCore {

    /** Below the ports that the system gives to outgoing connections, which could take one before a core opens it. */
    private static final int FIRST_PORT = 11_000;

    private static final int PORTS = 9_000;
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * 997 % PORTS));

    private RealCore() {}

    /** Xray-core: named by COVEY_XRAY, or on the path; without it the test is skipped. */
    static Path xray() {
        Optional<Path> found = program("COVEY_XRAY", "xray");
        assumeTrue(found.isPresent(), "skipped: no Xray core (set COVEY_XRAY)");
        return found.orElseThrow();
    }

    /** sing-box with Reality: named by COVEY_SING_BOX, or on the path. */
    static Optional<Path> singBox() {
        return program("COVEY_SING_BOX", "sing-box");
    }

    static int freePort() throws IOException {
        for (int attempt = 0; attempt < PORTS; attempt++) {
            try (ServerSocket socket = new ServerSocket(FIRST_PORT + NEXT_PORT.getAndIncrement() % PORTS)) {
                return socket.getLocalPort();
            } catch (BindException e) {
                // Another test has it.
            }
        }
        throw new IOException("no port is free");
    }

    private static Optional<Path> program(String variable, String name) {
        Stream<Path> named = Stream.ofNullable(System.getenv(variable)).map(Path::of);
        Stream<Path> onPath = Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, name));
        return Stream.concat(named, onPath).filter(Files::isExecutable).findFirst();
    }
}
