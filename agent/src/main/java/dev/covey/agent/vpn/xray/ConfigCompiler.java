package dev.covey.agent.vpn.xray;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.xray.v1.Core;
import dev.covey.agent.vpn.xray.v1.TypedMessage;
import dev.covey.model.json.Json;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Translates JSON settings into the protobuf messages of the core's API. The core's own program does the translation,
 * so the core's validation applies and Covey needs no copy of the message definitions. The translation uses only pipes,
 * so keys stay off the disk and a full disk does not matter.
 */
final class ConfigCompiler {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The exit code of a process after SIGKILL. */
    private static final int KILLED = 128 + 9;

    private final Path binary;

    ConfigCompiler(Path binary) {
        this.binary = binary;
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
        ProgramResult result = ExternalProgram.of(
                        binary.toString(), "convert", "pb", "-outpbfile", "/proc/self/fd/2", "stdin:")
                .input(json)
                .outputTo(Redirect.DISCARD)
                .errorsTo(Redirect.PIPE)
                .run(TimeLimit.of(TIMEOUT));
        int exit = result.exitCode();
        if (exit == KILLED) {
            throw new DriverException(
                    "The VPN core was killed while it translated its settings. The machine may lack memory.");
        }
        if (exit != 0) {
            // Its message may quote a key.
            throw new DriverException("The VPN core rejected its settings with exit code "
                    + exit
                    + ". Install the Xray version that this release requires.");
        }
        return result.bytes();
    }
}
