package dev.covey.dist.lab;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Ports of loopback for what tests start. */
public final class FreePorts {

    /** Below those that the system gives to outgoing connections. */
    private static final int FIRST = 21_000;

    private static final int END = 32_000;
    private static final int BLOCK = 10;

    /** A lock on byte N of this file stands for port N. It ends with the process that holds it. */
    private static final FileChannel TAKEN = open();

    private static FileChannel open() {
        try {
            Path file = Path.of(System.getProperty("java.io.tmpdir"), "covey-test-ports");
            return FileChannel.open(file, CREATE, WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The first of ten ports in a row, which a node needs. No other test gets them before this process has ended. */
    public static int block() {
        for (int first = FIRST; first < END; first += BLOCK) {
            if (take(first) && areFree(first)) {
                return first;
            }
        }
        throw new IllegalStateException("all ports from " + FIRST + " to " + END + " are in use");
    }

    private static boolean take(int port) {
        try {
            return TAKEN.tryLock(port, 1, false) != null;
        } catch (OverlappingFileLockException e) {
            return false; // this process has it already
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean areFree(int first) {
        for (int port = first; port < first + BLOCK; port++) {
            try {
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            } catch (IOException e) {
                return false;
            }
        }
        return true;
    }

    /** One that was free a moment ago. */
    public static int free() {
        return free(1).getFirst();
    }

    /** So many different ones that were free a moment ago. */
    public static List<Integer> free(int count) {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            List<Integer> ports =
                    sockets.stream().map(ServerSocket::getLocalPort).toList();
            for (ServerSocket socket : sockets) {
                socket.close();
            }
            return ports;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private FreePorts() {}
}
