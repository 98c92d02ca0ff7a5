package dev.covey.agent.elastic.balancer.haproxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.covey.wire.v1.MemberItem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;

/** A member on a plain socket, which records what it gets and can close without an answer, as in a crash. */
final class ScriptedMember implements AutoCloseable {

    /** What each connection has sent before its first empty line. */
    final Queue<String> heads = new ConcurrentLinkedQueue<>();

    final String name;
    private final ServerSocket server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final UnaryOperator<String> script;
    private final CompletableFuture<Void> accepting;

    /** The script returns the status and reason for a request's head; empty for no answer. */
    ScriptedMember(String name, UnaryOperator<String> script) throws IOException {
        this(name, 0, script);
    }

    ScriptedMember(String name, int port, UnaryOperator<String> script) throws IOException {
        server = new ServerSocket(port, 200, InetAddress.getLoopbackAddress());
        this.name = name;
        this.script = script;
        accepting = CompletableFuture.runAsync(this::accept, threads);
    }

    MemberItem.Builder item() {
        return MemberItem.newBuilder().setInstance(name).setHost("127.0.0.1").setPort(server.getLocalPort());
    }

    private void accept() {
        try {
            while (!server.isClosed()) {
                Socket socket = server.accept();
                var _ = threads.submit(() -> answer(socket));
            }
        } catch (IOException e) {
            // The member is closed.
        }
    }

    private boolean answer(Socket socket) throws IOException {
        try (socket) {
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
            StringBuilder head = new StringBuilder();
            try {
                in.lines().takeWhile(line -> !line.isEmpty()).forEach(line -> head.append(line + "\n"));
            } finally {
                heads.add(head.toString());
            }
            String status = script.apply(head.toString());
            if (!status.isEmpty()) {
                String answer = "HTTP/1.1 %s\r\nContent-Length: 0\r\nMember: %s\r\n\r\n".formatted(status, name);
                socket.getOutputStream().write(answer.getBytes(ISO_8859_1));
            }
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        // The port stays open until the blocked accept has returned.
        accepting.join();
        threads.shutdown();
    }
}
