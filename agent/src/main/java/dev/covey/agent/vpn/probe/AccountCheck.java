package dev.covey.agent.vpn.probe;

import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.VpnAccount;
import dev.covey.runtime.net.SocketDirectory;
import dev.covey.runtime.task.Deadline;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.v1.ProbeOutcome;
import dev.covey.wire.v1.ProbeTarget;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Logs in to an inbound of this machine with a user's account, and sends one request through the tunnel. The VPN core
 * answers the request itself, so the check needs no internet access.
 *
 * @param xray the program that serves as the client
 * @param directory for the client alone; it is deleted after the check
 */
public record AccountCheck(Path xray, Path directory) {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

    /**
     * Returns whether the answer arrived in time. Blocks, and tries again while the core lacks the account.
     *
     * @throws IOException if the client cannot be started
     */
    public boolean passes(InboundEndpoint inbound, VpnAccount account, Duration timeout) throws IOException {
        ProbeTarget target = ProbeTarget.newBuilder()
                .setOwn(true)
                .setEndpoint(EndpointItems.item(inbound))
                .setCredential(inbound.stack().credential(account))
                .build();
        ProbeClient client = new ProbeClient(xray, directory);
        // Killing the client ends a request whose handshake has stalled.
        try (SocketDirectory sockets = client.ensure(List.of(target));
                Deadline deadline = new Deadline(timeout, client.process()::destroyForcibly)) {
            while (!deadline.hasPassed()) {
                if (isAnswered(sockets.address(ProbeClientConfig.socket(0)))) {
                    return true;
                }
                TaskRunner.pause(RETRY_PAUSE);
            }
            return false;
        } finally {
            client.stop();
        }
    }

    private static boolean isAnswered(UnixDomainSocketAddress socket) {
        try {
            return InboundProber.request(socket) == ProbeOutcome.PASSED;
        } catch (IOException e) {
            return false;
        }
    }
}
