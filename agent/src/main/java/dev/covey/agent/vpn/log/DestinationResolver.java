package dev.covey.agent.vpn.log;

import dev.covey.model.net.HostLiterals;
import dev.covey.wire.v1.ConnectionReport;
import dev.covey.wire.v1.ResolveNames;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Finds which host names resolve to an IP address. An abuse complaint gives an address, but many apps connect by name,
 * and the core does not report the addresses to which it resolves names.
 */
public final class DestinationResolver {

    private static final int PARALLEL_LOOKUPS = 16;
    private static final long TIMEOUT_SECONDS = 8;

    private DestinationResolver() {}

    /**
     * Returns the names that have the address now. Blocks for up to 8 seconds; the answer is then marked as truncated.
     */
    public static ConnectionReport resolve(ResolveNames request, Executor executor) {
        InetAddress address = HostLiterals.require("address", request.getAddress());
        Queue<String> waiting = new ConcurrentLinkedQueue<>(request.getNamesList().stream()
                .limit(ConnectionLogSearch.MAX_NAMES)
                .toList());
        Queue<String> found = new ConcurrentLinkedQueue<>();
        CountDownLatch done = new CountDownLatch(PARALLEL_LOOKUPS);
        for (int i = 0; i < PARALLEL_LOOKUPS; i++) {
            executor.execute(() -> {
                Stream.generate(waiting::poll)
                        .takeWhile(Objects::nonNull)
                        .filter(name -> has(name, address))
                        .forEach(found::add);
                done.countDown();
            });
        }
        try {
            var _ = done.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        boolean late = done.getCount() > 0;
        waiting.clear();
        return ConnectionReport.newBuilder()
                .addAllNames(found)
                .setTruncated(late)
                .build();
    }

    private static boolean has(String name, InetAddress address) {
        try {
            return List.of(InetAddress.getAllByName(name)).contains(address);
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
