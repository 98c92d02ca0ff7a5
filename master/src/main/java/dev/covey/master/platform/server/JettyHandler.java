package dev.covey.master.platform.server;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.util.Callback;

/** Runs each request that Jetty has parsed on a virtual thread. */
final class JettyHandler extends Handler.Abstract {

    private final Function<ApiRequest, ApiResponse> handler;
    private final Executor virtualThreads;

    JettyHandler(Function<ApiRequest, ApiResponse> handler, Executor virtualThreads) {
        this.handler = handler;
        this.virtualThreads = virtualThreads;
    }

    @Override
    public boolean handle(
            org.eclipse.jetty.server.Request request, org.eclipse.jetty.server.Response response, Callback callback) {
        JettyExchange exchange = new JettyExchange(request, response, callback);
        if (Thread.currentThread().isVirtual()) {
            exchange.run(handler);
            takeTurns();
        } else {
            // Jetty parses some requests on its few platform threads, which must never block.
            virtualThreads.execute(() -> exchange.run(handler));
        }
        return true;
    }

    /**
     * Jetty reads the connection's next request on this thread. A client that has already sent it would keep the
     * carrier from all other virtual threads, which are never preempted.
     */
    @SuppressWarnings("ThreadPriorityCheck") // a virtual thread that yields does go to the end of the queue
    private static void takeTurns() {
        Thread.yield();
    }
}
