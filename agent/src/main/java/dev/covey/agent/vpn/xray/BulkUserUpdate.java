package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.xray.v1.AlterInboundRequest;
import dev.covey.agent.vpn.xray.v1.AlterInboundResponse;
import dev.covey.agent.vpn.xray.v1.HandlerServiceGrpc.HandlerServiceStub;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** Sends many user changes to the VPN core concurrently, because each takes a round trip. */
final class BulkUserUpdate {

    private static final int MAX_UNDER_WAY = 256;

    private final Semaphore slots = new Semaphore(MAX_UNDER_WAY);
    private final Map<Long, Status> refused = new HashMap<>();

    /** Sends a change, blocking while too many are in flight. */
    void alter(HandlerServiceStub stub, long number, AlterInboundRequest request) {
        slots.acquireUninterruptibly();
        stub.alterInbound(request, new StreamObserver<>() {
            @Override
            public void onNext(AlterInboundResponse answer) {}

            @Override
            public void onError(Throwable failure) {
                refuse(number, Status.fromThrowable(failure));
                slots.release();
            }

            @Override
            public void onCompleted() {
                slots.release();
            }
        });
    }

    /**
     * Waits for all changes and returns the users whose error contains the given text.
     *
     * @throws DriverException if a change failed for another reason
     */
    Set<Long> refusedAs(String text) throws DriverException {
        // Each change has a deadline, so this waits no longer than that.
        slots.acquireUninterruptibly(MAX_UNDER_WAY);
        Set<Long> expected = new HashSet<>();
        for (Map.Entry<Long, Status> each : refused().entrySet()) {
            String description = String.valueOf(each.getValue().getDescription());
            if (!description.contains(text)) {
                // The core's message may quote a credential, so report only the status code.
                throw new DriverException("The VPN core rejected a change to user "
                        + each.getKey()
                        + " ("
                        + each.getValue().getCode()
                        + ").");
            }
            expected.add(each.getKey());
        }
        return expected;
    }

    private synchronized void refuse(long number, Status status) {
        refused.put(number, status);
    }

    private synchronized Map<Long, Status> refused() {
        return Map.copyOf(refused);
    }
}
