package dev.covey.agent.guests.transfer;

import dev.covey.agent.platform.requests.TaskException;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.TransferRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Connects two workers of a test, without TLS. */
public final class LoopbackTransfers {
    private LoopbackTransfers() {}

    /** Connects a new socket, gives the other end to {@code accepted}, and waits for its first answer. */
    public static TransferChannel open(Socket client, Consumer<TransferChannel> accepted) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            client.connect(server.getLocalSocketAddress());
            Socket other = server.accept();
            accepted.accept(new TransferChannel(other, other));
            TransferChannel outgoing = new TransferChannel(client, client);
            outgoing.awaitSuccess();
            return outgoing;
        }
    }

    /** Serves a request in the background, as the server does. The result says whether the connection has held. */
    public static CompletableFuture<Boolean> serve(
            TransferServer.Handler handler,
            String node,
            TransferRequest request,
            TransferChannel channel,
            TaskRunner tasks) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (channel) {
                        try {
                            handler.serve(node, request, channel);
                        } catch (IOException e) {
                            channel.refuse(TaskException.reason(e));
                        }
                        return true;
                    } catch (IOException e) {
                        return false;
                    }
                },
                tasks::executeHeavy);
    }
}
