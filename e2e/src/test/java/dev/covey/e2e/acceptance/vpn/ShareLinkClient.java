package dev.covey.e2e.acceptance.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import tools.jackson.databind.node.ObjectNode;

/** A real Xray client that holds only server lines, each behind a SOCKS port. Shares no code with Covey's formats. */
final class ShareLinkClient implements AutoCloseable {
    static final int BYTES = 20_000;

    private static final int FIRST_PORT = 20_000;
    private static final Pattern LINK = Pattern.compile("(\\w+)://([^#]*)@([^:@]+):(\\d+)/?\\??([^#]*)(#.*)?");

    private final LabHost host;
    private final List<String> lines;
    private final RunningProcess xray;

    /** Trusts the certificate authority in the host's {@code /root/ca.pem}. */
    ShareLinkClient(LabHost host, List<String> lines) throws IOException {
        this.host = host;
        this.lines = lines;
        ObjectNode config = Json.object();
        for (int i = 0; i < lines.size(); i++) {
            config.withArray("/inbounds")
                    .addObject()
                    .put("tag", "in" + i)
                    .put("protocol", "socks")
                    .put("port", FIRST_PORT + i);
            ObjectNode fields = fields(lines.get(i));
            if (lines.get(i).startsWith("hysteria2")) {
                // Xray shares one QUIC connection, and so one login, among all outbounds that name the same server.
                String alias = "line" + i + ".test";
                host.run("echo $(getent hosts %s | cut -d' ' -f1) %s >>/etc/hosts"
                        .formatted(fields.path("add").asString(), alias));
                fields.put("add", alias);
            }
            config.withArray("/outbounds").add(outbound(fields).put("tag", "out" + i));
            config.withArray("/routing/rules")
                    .addObject()
                    .put("inboundTag", "in" + i)
                    .put("outboundTag", "out" + i);
        }
        Files.write(host.path("/root/lines.json"), Json.bytes(config));
        RunningProcess started = host.start(
                "lines-" + System.nanoTime(),
                "env SSL_CERT_FILE=/root/ca.pem %s run -c /root/lines.json"
                        .formatted(TestMachines.program("xray", "COVEY_XRAY")));
        xray = started;
        VpnTestCluster.until(
                "the client starts", () -> !started.alive() || started.output().contains("started"));
        assertThat(started.alive()).as(started::output).isTrue();
    }

    /** Returns those of the lines through which a download arrives completely. */
    List<String> working(Collection<String> tried) {
        String ports = tried.stream()
                .map(line -> String.valueOf(FIRST_PORT + lines.indexOf(line)))
                .collect(Collectors.joining(" "));
        String curl = "curl -fs -m 5 -o /dev/null -w '@ %{size_download}\\n' --socks5 127.0.0.1:@ 11.77.0.21/" + BYTES;
        return host.tried(Duration.ofMinutes(3), "printf '%s\\n' " + ports + " | xargs -P 8 -I @ " + curl)
                .lines()
                .filter(result -> result.endsWith(" " + BYTES))
                .map(result -> lines.get(Integer.parseInt(result.split(" ")[0]) - FIRST_PORT))
                .toList();
    }

    /** Starts a download through each line, which prints its response's headers and ends only if it is cut. */
    List<RunningProcess> startEndlessDownloads() {
        return IntStream.range(FIRST_PORT, FIRST_PORT + lines.size())
                .mapToObj(port -> host.start(
                        "download-" + port,
                        "curl -sSv --ignore-content-length -o /dev/null --socks5 127.0.0.1:%d 11.77.0.21/endless/0"
                                .formatted(port)))
                .toList();
    }

    /** Waits until each of the lines has worked once. */
    void awaitWorking(Collection<String> wanted) {
        List<String> open = new ArrayList<>(wanted);
        assertThat(open).isNotEmpty();
        Awaitility.await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            open.removeAll(working(open));
            assertThat(open).as("lines that do not work").isEmpty();
        });
    }

    /** Returns a line's parts under the names that a vmess link has for them. */
    private static ObjectNode fields(String line) {
        if (line.startsWith("vmess://")) {
            return Json.readObject(Json.utf8(base64(line.substring("vmess://".length()))))
                    .put("protocol", "vmess");
        }
        Matcher link = LINK.matcher(line);
        assertThat(link.matches()).as(line).isTrue();
        String login = decoded(link.group(2));
        ObjectNode fields = Json.object()
                .put("protocol", link.group(1))
                .put("id", login)
                .put("add", link.group(3))
                .put("port", link.group(4));
        Stream.of(link.group(5).split("&"))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> fields.put(pair[0], decoded(pair[1])));
        if (link.group(1).equals("ss")) {
            String[] parts = (login.contains(":") ? login : base64(login)).split(":", 2);
            fields.put("protocol", "shadowsocks").put("method", parts[0]).put("id", parts[1]);
        }
        if (link.group(1).equals("hysteria2")) {
            fields.put("protocol", "hysteria").put("type", "hysteria").put("security", "tls");
        }
        return fields.put("net", fields.path("type").asString("tcp"))
                .put("tls", fields.path("security").asString(""));
    }

    private static ObjectNode outbound(ObjectNode fields) {
        UnaryOperator<String> field = name -> fields.path(name).asString("");
        ObjectNode outbound = Json.object().put("protocol", field.apply("protocol"));
        outbound.putObject("settings")
                .put("address", field.apply("add"))
                .put("port", Integer.parseInt(field.apply("port")))
                .put("id", field.apply("id"))
                .put("password", field.apply("id"))
                .put("method", field.apply("method"))
                .put("flow", field.apply("flow"))
                .put("version", 2)
                .put("encryption", "none");
        ObjectNode stream = outbound.putObject("streamSettings")
                .put("network", field.apply("net"))
                .put("security", field.apply("tls"));
        stream.putObject(field.apply("net") + "Settings")
                .put("version", 2)
                .put("auth", field.apply("id"))
                .put("path", field.apply("path"))
                .put("host", field.apply("host"));
        stream.putObject(field.apply("tls") + "Settings")
                .put("serverName", field.apply("sni"))
                .put("fingerprint", field.apply("fp"))
                .put("publicKey", field.apply("pbk"))
                .put("shortId", field.apply("sid"));
        return outbound;
    }

    static String base64(String text) {
        return new String(
                Base64.getDecoder().decode(text.strip().replace('-', '+').replace('_', '/')), StandardCharsets.UTF_8);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        xray.close();
    }
}
