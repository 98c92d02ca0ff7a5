package dev.covey.e2e.bench;

import dev.covey.model.json.Json;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.net.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts stock Xray cores that are configured by hand, as its examples show: VLESS with Reality and Vision, and no
 * counters.
 */
final class PlainXray implements AutoCloseable {

    static final Path PROGRAM = Path.of(System.getProperty("covey.bench.xray", "xray"));
    static final String ACCOUNT = "11111111-1111-4111-8111-111111111111";
    static final String SHORT_ID = "ab12";
    static final RealityKeys KEYS = RealityKeys.generate(IdGenerator.secure()::secret);

    private final List<Process> processes = new ArrayList<>();

    /** Starts servers in a row, and returns the port of the first. */
    int chain(int hops, int sitePort) throws IOException {
        int port = start(inbound(sitePort), "\"protocol\": \"freedom\"");
        for (int i = 1; i < hops; i++) {
            port = start(inbound(sitePort), towards(port));
        }
        return port;
    }

    static String inbound(int sitePort) {
        return """
            "protocol": "vless",
            "settings": {"decryption": "none", "clients": [{"id": "%s", "flow": "xtls-rprx-vision"}]},
            "streamSettings": {"security": "reality", "realitySettings":
              {"target": "127.0.0.1:%d", "serverNames": ["localhost"], "privateKey": "%s", "shortIds": ["%s"]}}
            """.formatted(ACCOUNT, sitePort, KEYS.privateKey(), SHORT_ID);
    }

    /** Starts a client of the server at a port, and returns the port of its HTTP proxy. */
    int client(int serverPort) throws IOException {
        return start("\"protocol\": \"http\"", towards(serverPort));
    }

    /** Starts a client of the server at a port, and returns its UDP port that leads to another on loopback. */
    int udpClient(int serverPort, int targetPort) throws IOException {
        return start("""
                "protocol": "tunnel", "settings": {"address": "127.0.0.1", "port": %d, "network": "udp"}
                """.formatted(targetPort), towards(serverPort));
    }

    /** Returns the process that was started last. */
    ProcessHandle latest() {
        return processes.getLast().toHandle();
    }

    static String towards(int port) {
        return """
            "protocol": "vless",
            "settings": {"vnext": [{"address": "127.0.0.1", "port": %d,
              "users": [{"id": "%s", "encryption": "none", "flow": "xtls-rprx-vision"}]}]},
            "streamSettings": {"security": "reality", "realitySettings":
              {"serverName": "localhost", "fingerprint": "chrome", "publicKey": "%s", "shortId": "%s"}}
            """.formatted(port, ACCOUNT, KEYS.publicKey(), SHORT_ID);
    }

    /** Like Covey's cores, each gets a session of its own: the kernel shares processor time by session. */
    private int start(String inbound, String outbound) throws IOException {
        int port = FreePorts.free();
        processes.add(new ProcessBuilder("setsid", PROGRAM.toString(), "run", "-config", "stdin:")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start());
        try (OutputStream config = processes.getLast().getOutputStream()) {
            config.write(Json.utf8("""
            {"log": {"loglevel": "none"}, "inbounds": [{"listen": "127.0.0.1", "port": %d, %s}], "outbounds": [{%s}]}
            """.formatted(port, inbound, outbound)));
        }
        return port;
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
    }
}
