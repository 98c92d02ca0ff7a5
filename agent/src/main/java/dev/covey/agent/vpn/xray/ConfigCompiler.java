package dev.covey.agent.vpn.xray;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.xray.v1.Core;
import dev.covey.agent.vpn.xray.v1.TypedMessage;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Translates JSON settings into the protobuf messages of the core's API. The core's own program does it, so its checks
 * apply and its messages need no copy here. It uses only pipes, so keys stay off the disk and a full disk does not
 * matter.
 */
final class ConfigCompiler {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A stranger's connection is fast enough for one page, then too slow to be a useful relay. */
    private static final Map<String, Integer> FALLBACK_LIMIT = Map.of("afterBytes", 128 << 10, "bytesPerSec", 32 << 10);

    private final Path binary;
    private final TaskRunner tasks;
    private final String listen;

    ConfigCompiler(Path binary, TaskRunner tasks) {
        this.binary = binary;
        this.tasks = tasks;
        // "::" takes IPv4 too, but cannot be bound where IPv6 is switched off.
        this.listen = Files.exists(Path.of("/proc/net/if_inet6")) ? "::" : "0.0.0.0";
    }

    Core.InboundHandlerConfig inbound(InboundConfig inbound, String target) throws DriverException {
        return listener(tree(inbound, target));
    }

    Core.InboundHandlerConfig listener(Map<String, Object> config) throws DriverException {
        return compile(Map.of("inbounds", List.of(config))).getInbound(0);
    }

    List<Core.OutboundHandlerConfig> outbounds(Collection<CoreOutbound> outbounds) throws DriverException {
        List<Map<String, Object>> configs =
                outbounds.stream().map(each -> each.tagged(each.tag())).toList();
        return compile(Map.of("outbounds", configs)).getOutboundList();
    }

    TypedMessage routing(List<Map<String, Object>> rules) throws DriverException {
        return compile(Map.of("routing", Map.of("rules", rules))).getAppList().stream()
                .filter(app -> app.getType().equals("xray.app.router.Config"))
                .findFirst()
                .orElseThrow(() -> new DriverException("The VPN core did not translate its routing rules."));
    }

    private Core.Config compile(Map<String, Object> config) throws DriverException {
        try {
            return Core.Config.parseFrom(run(Json.bytes(config)));
        } catch (InvalidProtocolBufferException e) {
            throw new DriverException(
                    "Cannot read the settings that the VPN core compiled. Install the Xray version"
                            + " that this release requires.",
                    e);
        } catch (IOException e) {
            throw new DriverException("Cannot run the VPN core: " + e.getMessage(), e);
        }
    }

    /** The result comes on standard error, because the program logs to standard output. */
    private byte[] run(byte[] json) throws IOException, DriverException {
        Process process = new ProcessBuilder(
                        binary.toString(), "convert", "pb", "-outpbfile", "/proc/self/fd/2", "stdin:")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        TaskRunner.Cancel timeout = tasks.after(TIMEOUT, process::destroyForcibly);
        try (OutputStream in = process.getOutputStream()) {
            in.write(json);
        }
        byte[] compiled = process.getErrorStream().readAllBytes();
        int exit = process.onExit().join().exitValue();
        timeout.cancel();
        if (exit != 0) {
            // Its message may quote a key.
            throw new DriverException("The VPN core rejected its settings with exit code "
                    + exit
                    + ". Install the Xray version that this release requires.");
        }
        return compiled;
    }

    private Map<String, Object> tree(InboundConfig inbound, String target) {
        return Map.of(
                "tag", CoreTag.of(inbound).toString(),
                "listen", listen,
                "port", inbound.port(),
                "protocol", "vless",
                "settings", Map.of("decryption", "none", "clients", List.of()),
                "streamSettings",
                        Map.of("network", "raw", "security", "reality", "realitySettings", reality(inbound, target)),
                // Sniffing delays protocols in which the server sends first.
                "sniffing",
                        Map.of(
                                "enabled",
                                inbound.sniffing(),
                                "destOverride",
                                List.of("http", "tls", "quic"),
                                "routeOnly",
                                true));
    }

    private static Map<String, Object> reality(InboundConfig inbound, String target) {
        Map<String, Object> settings = new TreeMap<>(Map.of(
                "target", target,
                "serverNames", MasqueradeRelay.serverNames(inbound.masquerade()),
                "privateKey", inbound.privateKey(),
                "shortIds", inbound.shortIds()));
        if (inbound.localSite().isEmpty()) {
            settings.put("limitFallbackUpload", FALLBACK_LIMIT);
            settings.put("limitFallbackDownload", FALLBACK_LIMIT);
        } else if (inbound.localSite().get().proxyProtocol()) {
            settings.put("xver", 2);
        }
        return settings;
    }
}
