package dev.covey.wire.server;

import dev.covey.wire.errand.Exchange;
import dev.covey.wire.v1.ErrandsGrpc;
import dev.covey.wire.v1.Said;
import dev.covey.wire.v1.Told;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** Accepts the gRPC calls in which agents reply to node requests. */
final class ErrandCalls extends ErrandsGrpc.ErrandsImplBase {

    private final Answers answers;
    private final Supplier<Caller> caller;

    /**
     * Creates the service.
     *
     * @param caller returns the authenticated node of the current call
     */
    ErrandCalls(Answers answers, Supplier<Caller> caller) {
        this.answers = answers;
        this.caller = caller;
    }

    @Override
    public StreamObserver<Said> answer(StreamObserver<Told> out) {
        var call = (ServerCallStreamObserver<Told>) out;
        call.disableAutoRequest();
        Exchange<Said, Told> exchange = new Exchange<>(call);
        call.setOnCancelHandler(exchange::lost);
        call.setOnCloseHandler(exchange::lost);
        call.request(Exchange.AHEAD);
        answers.begun(caller.get().node(), exchange);
        return exchange.hearing();
    }
}
