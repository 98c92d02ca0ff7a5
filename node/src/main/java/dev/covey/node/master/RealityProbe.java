package dev.covey.node.master;

import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.vpn.inbounds.SiteProbe;
import dev.covey.model.net.HostPort;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Probes a masquerade site with a real Reality handshake, which {@code go/xray/site.go} makes in a process of its own.
 *
 * @param core the program of the VPN core; empty if it is not installed
 */
public record RealityProbe(Optional<Path> core) implements SiteProbe {
    /** The program has shorter timeouts of its own. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final int MAX_OUTPUT_BYTES = 100;

    @Override
    public Finding probe(HostPort site) {
        try {
            String address =
                    OutboundPolicy.ADMINISTRATOR.resolve(site.host()).getFirst().getHostAddress();
            return core.map(program -> run(program, InboundEndpoint.inUrl(address) + ":" + site.port(), site.host()))
                    .orElse(Finding.UNCHECKED);
        } catch (IOException e) {
            return Finding.UNREACHABLE;
        }
    }

    private static Finding run(Path program, String address, String name) {
        try {
            String word = ExternalProgram.of(program.toString(), "check-site", "-address=" + address, "-name=" + name)
                    .clearVariables()
                    .outputTo(Redirect.DISCARD)
                    .errorsTo(Redirect.PIPE)
                    .keepLastBytes(MAX_OUTPUT_BYTES)
                    .run(TimeLimit.of(TIMEOUT))
                    .text();
            return Stream.of(Finding.values())
                    .filter(finding -> finding.name().equals(word))
                    .findFirst()
                    .orElse(Finding.UNCHECKED);
        } catch (IOException e) {
            return Finding.UNCHECKED;
        }
    }
}
