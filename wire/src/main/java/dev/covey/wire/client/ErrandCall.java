package dev.covey.wire.client;

import dev.covey.wire.errand.Exchange;
import dev.covey.wire.v1.ErrandsGrpc;
import dev.covey.wire.v1.Said;
import dev.covey.wire.v1.Told;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The gRPC call in which an agent replies to a master's node request. */
final class ErrandCall implements ClientResponseObserver<Said, Told> {

    private @Nullable Exchange<Told, Said> exchange;
    private @Nullable StreamObserver<Told> hearing;

    /** Starts a call on a session's channel. */
    static Exchange<Told, Said> on(ManagedChannel channel) {
        ErrandCall call = new ErrandCall();
        var _ = ErrandsGrpc.newStub(channel).answer(call);
        return Objects.requireNonNull(call.exchange);
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<Said> out) {
        out.disableAutoRequestWithInitial(Exchange.AHEAD);
        Exchange<Told, Said> begun = new Exchange<>(out);
        exchange = begun;
        hearing = begun.hearing();
    }

    private StreamObserver<Told> hearing() {
        return Objects.requireNonNull(hearing);
    }

    @Override
    public void onNext(Told message) {
        hearing().onNext(message);
    }

    @Override
    public void onError(Throwable failure) {
        hearing().onError(failure);
    }

    /** The master has closed the call in both directions. */
    @Override
    public void onCompleted() {
        Objects.requireNonNull(exchange).lost();
    }
}
