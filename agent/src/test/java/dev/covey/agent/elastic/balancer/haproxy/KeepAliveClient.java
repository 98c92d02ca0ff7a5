package dev.covey.agent.elastic.balancer.haproxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Sends all its requests on one connection. Unlike the JDK's client, it repeats none. */
final class KeepAliveClient implements AutoCloseable {

    private final Socket socket;
    private final BufferedReader in;

    KeepAliveClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(30_000);
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    }

    /** Gets the home page so many times, and fails unless each status is 200. */
    List<String> bodies(int count) throws IOException {
        List<String> bodies = new ArrayList<>();
        while (bodies.size() < count) {
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: shop\r\n\r\n".getBytes(ISO_8859_1));
            String head = in.lines().takeWhile(line -> !line.isEmpty()).collect(Collectors.joining(" "));
            assertThat(head).startsWith("HTTP/1.1 200");
            int length = Integer.parseInt(head.replaceFirst(".*content-length: ([0-9]+).*", "$1"));
            StringBuilder body = new StringBuilder();
            while (body.length() < length) {
                body.append((char) in.read());
            }
            bodies.add(body.toString());
        }
        return bodies;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
