package dev.covey.simulation;

import com.google.protobuf.ByteString;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.platform.requests.NodeRequestSender;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.simulation.master.JobThread;
import dev.covey.simulation.worker.SimulatedAgent;
import dev.covey.simulation.worker.SimulatedContainers;
import dev.covey.simulation.worker.SimulatedRepository;
import dev.covey.simulation.worker.SimulatedVolumeAgent;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.ArchiveReply;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import dev.covey.wire.v1.RebootOrder;
import dev.covey.wire.v1.RebootReport;
import io.grpc.stub.CallStreamObserver;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Carries the requests of one job to workers, and answers them as their agents would. A request takes a second of
 * virtual time, and waits while its worker cannot be reached. It never leaves the job waiting in real time.
 */
final class SimulatedNodeRequests implements NodeRequestSender {
    private static final Duration WORK = Duration.ofSeconds(1);
    private static final Duration BOOT = Duration.ofSeconds(20);

    private final SimulatedWorld world;
    private final JobThread thread;
    private final SimulatedRepository repository;
    private final NodeRequestBroker broker;
    private final Set<String> offered = new HashSet<>();

    SimulatedNodeRequests(SimulatedWorld world, JobThread thread, SimulatedRepository repository, TaskRunner tasks) {
        this.world = world;
        this.thread = thread;
        this.repository = repository;
        this.broker = new NodeRequestBroker(
                this, tasks, IdGenerator.secure(), thread.host().store()::view, NodeRequestBroker.RECONNECT_TIMEOUT);
    }

    NodeRequestBroker broker() {
        return broker;
    }

    @Override
    public void offer(String node, NodeRequest request, BooleanSupplier claim) {
        // On a busy machine the broker may repeat an offer, which must not change the story.
        if (!claim.getAsBoolean() || !offered.add(request.getId())) {
            return;
        }
        SimulatedVolumeAgent worker = reach(node, request);
        Call call = new Call(request, worker);
        boolean known = worker.knows(request.getAttachment().getKey());
        if (request.hasAttachment() && (known || !request.getAttachment().getStarted())) {
            call.reply(NodeReply.newBuilder().setAcknowledged(0));
        }
        switch (request.getTaskCase()) {
            case ARCHIVE -> call.transfer();
            case REPOSITORY -> {
                repository.delete(request.getRepository().getDelete());
                call.end(List.of(ArchiveReply.newBuilder()
                        .addAllBackups(repository.list())
                        .build()));
            }
            case VOLUME -> {
                worker.perform(request.getAttachment().getKey(), request.getVolume());
                call.end(List.of());
            }
            case REBOOT -> {
                obey(world.machine(node).orElseThrow(), request.getReboot()).ifPresent(call::reply);
                call.end(List.of());
            }
            case READ_LOG, SEARCH_LOGS, TASK_NOT_SET -> call.end(List.of());
            default -> throw new UnsupportedOperationException(request.getTaskCase() + " is not simulated.");
        }
        thread.pause(WORK);
        broker.onReply(node, call.stream);
    }

    private Optional<NodeReply.Builder> obey(SimulatedMachine machine, RebootOrder order) {
        SimulatedContainers engine = machine.dock();
        if (order.getStep() == RebootOrder.Step.UPDATE) {
            engine.installUpdates();
        } else if (order.getStep() == RebootOrder.Step.REBOOT
                && order.getBoot().equals(engine.boot())
                && engine.canReboot()) {
            machine.shutDown(() -> world.scheduler().after(BOOT, machine.name() + " boots", machine::powerOn));
        }
        return Optional.of(order)
                .filter(_ -> order.getStep() == RebootOrder.Step.REPORT)
                .map(_ -> NodeReply.newBuilder()
                        .setReboot(RebootReport.newBuilder()
                                .setBoot(engine.boot())
                                .addAllWorking(engine.isBroken() ? List.of() : List.of("containers"))));
    }

    /** Waits until a worker has a session with the job's master, and has the volumes that it is to fill. */
    private SimulatedVolumeAgent reach(String node, NodeRequest request) {
        String master = thread.host().body().machine();
        for (long left = NodeRequestBroker.RECONNECT_TIMEOUT.dividedBy(WORK); left > 0; left--) {
            Optional<SimulatedVolumeAgent> worker = world.machine(node)
                    .filter(machine -> machine.runs() && world.network().joined(master, node))
                    .flatMap(SimulatedMachine::agent)
                    .filter(agent ->
                            agent.standing().live() && agent.standing().master().equals(master))
                    .map(SimulatedAgent::volumes)
                    .filter(volumes -> request.getArchive().getFill().getVolumesList().stream()
                            .allMatch(id -> id.isEmpty() || volumes.has(id)));
            if (worker.isPresent()) {
                return worker.get();
            }
            thread.pause(WORK);
        }
        throw new ProblemException(new Problem.Failed(NodeRequestBroker.DISCONNECTED, "Its worker does not answer."));
    }

    /** The worker's end of one request. Its input may come from a helper thread of the job. */
    private final class Call extends CallStreamObserver<NodeRequestInput> {
        private final NodeRequest request;
        private final SimulatedVolumeAgent worker;
        private final BlockingBidiStream<NodeReply, NodeRequestInput> stream = new BlockingBidiStream<>(this);
        private ByteString input = ByteString.EMPTY;
        private long sequence;

        Call(NodeRequest request, SimulatedVolumeAgent worker) {
            this.request = request;
            this.worker = worker;
        }

        /** An archive without a source is the request's input, and one without a sink is its output. */
        void transfer() {
            ArchiveRequest archive = request.getArchive();
            if (archive.getSinkCase() == ArchiveRequest.SinkCase.SINK_NOT_SET) {
                reply(NodeReply.newBuilder().setOutput(repository.read(archive, worker)));
                end(List.of());
            } else if (archive.getSourceCase() != ArchiveRequest.SourceCase.SOURCE_NOT_SET) {
                end(repository.write(archive, repository.read(archive, worker), worker));
            }
        }

        void reply(NodeReply.Builder reply) {
            stream.observer()
                    .onNext(reply.setRequestId(request.getId())
                            .setSequence(sequence++)
                            .build());
        }

        void end(List<ArchiveReply> replies) {
            replies.forEach(each -> reply(NodeReply.newBuilder().setArchive(each)));
            reply(NodeReply.newBuilder().setExitCode(0));
        }

        @Override
        public void onNext(NodeRequestInput message) {
            input = input.concat(message.getInput());
            if (message.getEndOfInput()) {
                end(repository.write(request.getArchive(), input, worker));
            }
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
