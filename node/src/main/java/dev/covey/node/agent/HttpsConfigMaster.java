package dev.covey.node.agent;

import dev.covey.agent.cluster.files.ConfigMaster;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.files.ConfigProtocol;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.context.MasterClients;
import dev.covey.node.context.MasterLinks;
import dev.covey.node.context.NodeContext;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.link.ForwardedService;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * Finds the active master for requests about configuration files. A write keeps its request id across attempts, so a
 * failover applies it once. Thread-safe.
 */
final class HttpsConfigMaster implements ConfigMaster, AutoCloseable {
    private static final int MAX_REPLY_BYTES = 32 << 20;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration HEADER_TIMEOUT = Duration.ofSeconds(4);

    /** Covers the checks of a write, and the transfer of a large file. */
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(20);

    /** Long enough for an election. */
    private static final Duration RETRY_FOR = Duration.ofSeconds(4);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

    private final NodeContext context;
    private final MasterLinks links;
    private final Supplier<String> sessionMaster;
    private final MasterClients clients;
    private volatile boolean unreachable;

    /** Creates a client; {@code sessionMaster} names the master of the agent's session, if any. */
    HttpsConfigMaster(NodeContext context, MasterLinks links, Supplier<String> sessionMaster) {
        this.context = context;
        this.links = links;
        this.clients = new MasterClients(context, CONNECT_TIMEOUT);
        this.sessionMaster = sessionMaster;
    }

    @Override
    public byte[] post(String path, Record request) {
        Call call = new Call(path, request);
        long started = context.clock().nanos();
        do {
            Optional<KnownMasters.Known> master = active();
            if (master.isEmpty() && unreachable) {
                break;
            }
            Optional<byte[]> reply = master.flatMap(call::attempt);
            if (reply.isPresent()) {
                unreachable = false;
                return reply.get();
            }
            TaskRunner.pause(RETRY_PAUSE);
        } while (context.clock().since(started).compareTo(call.timeout()) < 0
                && !Thread.currentThread().isInterrupted());
        unreachable = true;
        throw new ProblemException(
                call.mayBeApplied
                        ? new Problem.Unknown(call.id)
                        : new Problem.Unavailable("No master with quorum answers on its HTTPS port.", RETRY_FOR));
    }

    private Optional<KnownMasters.Known> active() {
        String id = sessionMaster.get();
        clients.discardIf(other -> !id.isEmpty() && !other.equals(id));
        return new KnownMasters(context.directory(), context.clock())
                .all().stream().filter(master -> master.id().equals(id)).findFirst();
    }

    @Override
    public void close() {
        clients.discardIf(_ -> true);
    }

    /** One request and what is known about its attempts. */
    private final class Call {
        private final String id = context.ids().id();
        private final String path;
        private final byte[] body;
        private final boolean write;
        private boolean mayBeApplied;

        Call(String path, Record request) {
            this.path = path;
            this.body = Json.bytes(request);
            this.write = path.equals(ConfigProtocol.WRITE);
        }

        /** A master that still holds this node's session has quorum, and is only slow. */
        Duration timeout() {
            boolean slow = !unreachable && !sessionMaster.get().isEmpty();
            return mayBeApplied || slow ? TRANSFER_TIMEOUT : RETRY_FOR;
        }

        Optional<byte[]> attempt(KnownMasters.Known master) {
            try {
                HttpResponse<byte[]> response = send(master);
                if (response.statusCode() == 200) {
                    return Optional.of(response.body());
                }
                JsonNode problem = Json.readTree(response.body());
                String code = problem.path("code").asString("");
                switch (code) {
                    case "unavailable", "busy" -> {}
                    case "unknown", "internal" -> mayBeApplied |= write;
                    // The connection may be older than this node's key.
                    case "not_a_member" -> clients.discardIf(master.id()::equals);
                    default ->
                        throw refusal(
                                response.statusCode(),
                                code,
                                problem.path("detail").asString(""));
                }
            } catch (InterruptedIOException e) {
                mayBeApplied |= write;
            } catch (IOException e) {
                mayBeApplied |= write && !NodeHttpsClient.wasNotSent(e);
                clients.discardIf(master.id()::equals);
            }
            return Optional.empty();
        }

        private ProblemException refusal(int status, String code, String detail) {
            boolean unsupported = path.equals(ConfigProtocol.SYNC) && (status == 404 || status == 405);
            return new ProblemException(
                    unsupported
                            ? new Problem.Unavailable(
                                    "The active master's version has no configuration files.", RETRY_FOR)
                            : new Problem.Failed(code, detail));
        }

        private HttpResponse<byte[]> send(KnownMasters.Known master) throws IOException {
            NodeFile node = context.node();
            HostPort address = master.id().equals(node.nodeId())
                    ? node.localEndpoint(node.ports().https())
                    : links.to(master.id(), ForwardedService.API, master.https());
            var request = NodeHttpsClient.post(address, path, body)
                    .timeout(write ? TRANSFER_TIMEOUT : HEADER_TIMEOUT)
                    .header(ApiCall.REQUEST_ID, id);
            return clients.of(master.id()).send(request, NodeHttpsClient.atMost(MAX_REPLY_BYTES), TRANSFER_TIMEOUT);
        }
    }
}
