package dev.covey.e2e.acceptance;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.locks.LockSupport;

/**
 * Asks a guest's echo service 50 times a second over one TCP connection, and prints each wait that is longer than all
 * before. It runs as a program on a test host, and needs nothing but Java.
 */
public final class EchoClient {

    private static final long INTERVAL_NANOS = 20_000_000;
    private static final int MAX_QUESTIONS = 180_000;
    private static final int TIMEOUT_MILLIS = 120_000;

    private EchoClient() {}

    /** Takes the guest's address. Ends, with an exception, only if the connection breaks. */
    public static void main(String[] arguments) throws IOException {
        try (Socket socket = new Socket(arguments[0], 7)) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            long longest = -1;
            for (int question = 1; question <= MAX_QUESTIONS; question++) {
                long start = System.nanoTime();
                socket.getOutputStream().write(question & 255);
                if (socket.getInputStream().read() != (question & 255)) {
                    throw new IOException("wrong answer to question " + question);
                }
                long millis = (System.nanoTime() - start) / 1_000_000;
                if (millis > longest || question % 10 == 0) {
                    longest = Math.max(longest, millis);
                    System.out.println("answers " + question + " longest " + longest);
                }
                LockSupport.parkNanos(INTERVAL_NANOS);
            }
        }
    }
}
