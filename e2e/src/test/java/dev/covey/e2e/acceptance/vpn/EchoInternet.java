package dev.covey.e2e.acceptance.vpn;

import com.sun.net.httpserver.HttpServer;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One host that stands for the internet: an echo service that counts each user's bytes, a country's networks over HTTP,
 * and BIND as every resolver. A connection starts with the user's name and is told the address that it came from; a
 * datagram is the user's name.
 */
final class EchoInternet implements AutoCloseable {

    static final int PORT = 7007;
    /** The address of all names below listed.example.org and other.example.org. */
    static final String ABROAD = "11.78.0.2";
    /** An address in the country's networks, and that of all names below domestic.example.org. */
    static final String DOMESTIC = "11.78.1.2";

    private static final String RESOLVER = "1.1.1.1";

    final LabHost host;
    private final LabHost client;
    private final ExecutorService threads;
    private final Map<String, Long> served = new ConcurrentHashMap<>();
    private final ServerSocket tcp;
    private final DatagramSocket udp;
    private final HttpServer lists;
    private final RunningProcess named;

    /** Starts it. What comes straight from {@code client} is not counted. */
    EchoInternet(LabHost host, LabHost client) throws Exception {
        this.host = host;
        this.client = client;
        List.of(ABROAD, DOMESTIC, RESOLVER).forEach(address -> host.address(address + "/32"));
        threads = Executors.newCachedThreadPool(host.threads());
        tcp = threads.submit(() -> new ServerSocket(PORT)).get();
        udp = threads.submit(() -> new DatagramSocket(new InetSocketAddress(ABROAD, PORT)))
                .get();
        lists = threads.submit(() -> HttpServer.create(new InetSocketAddress(80), 0))
                .get();
        String country = IntStream.range(0, 10_000)
                .mapToObj(n -> "12.%d.%d.0/25\n".formatted(n / 256, n % 256))
                .collect(Collectors.joining("", "2a00::/32\n", "11.78.1.0/24\n"));
        lists.createContext("/de.txt", exchange -> {
            exchange.sendResponseHeaders(200, country.length());
            exchange.getResponseBody().write(Json.utf8(country));
            exchange.close();
        });
        lists.createContext("/generate_204", exchange -> exchange.sendResponseHeaders(204, -1));
        lists.createContext("/address", exchange -> {
            byte[] address = Json.utf8(exchange.getRemoteAddress().getAddress().getHostAddress());
            exchange.sendResponseHeaders(200, address.length);
            exchange.getResponseBody().write(address);
            exchange.close();
        });
        lists.start();
        var _ = threads.submit(this::accept);
        var _ = threads.submit(this::echoDatagrams);
        named = startBind(host);
        startHttpsResolver(host, client);
        client.run("ip route replace default via %s; echo nameserver %s >/etc/resolv.conf"
                .formatted(host.address(), ABROAD));
        client.run("cat >%s <<'END'\n%s\nEND".formatted(SubscribedApp.TRUSTED, host.run("cat /etc/bind/tls.crt")));
    }

    private static RunningProcess startBind(LabHost host) {
        String program = TestMachines.program("named", "COVEY_NAMED");
        host.run("""
                mkdir -p /run/named /var/lib/bind; cd /etc/bind
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=resolver \\
                    -addext subjectAltName=IP:%1$s -keyout tls.key -out tls.crt 2>/dev/null
                cat >root.zone <<'END'
                $TTL 60
                @ SOA ns hostmaster 1 60 60 60 60
                @ NS ns
                ns A %1$s
                *.listed.example.org A %2$s
                *.other.example.org A %2$s
                *.domestic.example.org A %3$s
                *.lan A %4$s
                *.private.example.org A %4$s
                END
                cat >test.conf <<'END'
                controls { };
                options {
                    directory "/var/lib/bind"; pid-file none; recursion no; dnssec-validation no; querylog yes;
                    listen-on { any; };
                    listen-on port 8053 tls none http default { 127.0.0.1; }; listen-on-v6 { none; };
                };
                zone "." { type primary; file "/etc/bind/root.zone"; };
                END
                """.formatted(RESOLVER, ABROAD, DOMESTIC, host.address()));
        RunningProcess started = host.start("named", program + " -g -n 1 -c /etc/bind/test.conf");
        VpnTestCluster.until("BIND runs", () -> started.output().contains("all zones loaded"));
        return started;
    }

    /**
     * BIND stalls on the parallel HTTP/2 streams that Xray sends, so HAProxy gives each query its own connection. The
     * client can ask only through the VPN.
     */
    private static void startHttpsResolver(LabHost host, LabHost client) {
        host.run("""
                cd /etc/bind; cat tls.crt tls.key >tls.pem; cat >haproxy.cfg <<'END'
                listen resolver
                    mode http
                    bind :443 ssl crt /etc/bind/tls.pem alpn h2,http/1.1
                    tcp-request connection reject if { src %s }
                    option http-buffer-request
                    server bind 127.0.0.1:8053 proto h2 max-reuse 0
                END
                """.formatted(client.address()));
        var _ = host.start(
                "haproxy", TestMachines.program("haproxy", "COVEY_HAPROXY") + " -n 100 -f /etc/bind/haproxy.cfg");
        VpnTestCluster.until(
                "HAProxy runs", () -> !host.run("ss -Htln 'sport = :443'").isBlank());
    }

    /** Its address in the client's own network. */
    String lanAddress() {
        return host.address();
    }

    /** Lets a worker reach it and resolve names with it. */
    void serves(LabHost other) {
        List.of("11.78.0.0/16", RESOLVER).forEach(range -> other.route(range + " via " + host.address()));
        other.run("echo nameserver %s >/etc/resolv.conf".formatted(ABROAD));
    }

    /** Returns a key and a certificate that apps trust, in PEM. */
    String issue(String name) {
        return host.run(
                "cd /etc/bind; openssl req -x509 -CA tls.crt -CAkey tls.key -newkey ec -pkeyopt ec_paramgen_curve:P-256"
                        + " -nodes -subj /CN=%1$s -addext subjectAltName=DNS:%1$s".formatted(name)
                        + " -addext basicConstraints=CA:FALSE -keyout - 2>/dev/null");
    }

    /** The bytes of a user that came or went through the VPN. */
    long served(String user) {
        return served.getOrDefault(user, 0L);
    }

    /** Whether the client has asked for a name outside the VPN. */
    boolean resolvedOutside(String name) {
        return named.output()
                .lines()
                .anyMatch(line -> line.contains(" " + client.address() + "#") && line.contains("query: " + name + " "));
    }

    private boolean accept() throws IOException {
        while (true) {
            Socket socket = tcp.accept();
            var _ = threads.submit(() -> echo(socket));
        }
    }

    private boolean echo(Socket socket) throws IOException {
        try (socket) {
            socket.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            String user = in.readUTF();
            String from = socket.getInetAddress().getHostAddress();
            out.writeUTF(from);
            count(user, socket.getInetAddress(), 2 * Short.BYTES + user.length() + from.length());
            byte[] block = new byte[1 << 16];
            for (int length = in.read(block); length >= 0; length = in.read(block)) {
                count(user, socket.getInetAddress(), 2 * length);
                out.write(block, 0, length);
            }
            return true;
        }
    }

    private boolean echoDatagrams() throws IOException {
        while (true) {
            DatagramPacket packet = new DatagramPacket(new byte[100], 100);
            udp.receive(packet);
            count(
                    new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8),
                    packet.getAddress(),
                    2 * packet.getLength());
            udp.send(packet);
        }
    }

    private void count(String user, InetAddress from, int bytes) {
        if (!from.getHostAddress().equals(client.address())) {
            served.merge(user, (long) bytes, Long::sum);
        }
    }

    /** BIND goes on, because hosts still ask it. */
    @Override
    public void close() throws IOException {
        lists.stop(0);
        udp.close();
        tcp.close();
        threads.shutdownNow();
    }
}
