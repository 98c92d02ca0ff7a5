package dev.covey.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.guests.instances.ImageExporter;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeRequestHandler;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.master.cluster.operations.OperationsController;
import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import io.grpc.stub.CallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A job, the broker and the workers' handlers, over sessions that the test ends. */
@Timeout(120)
final class ResumableRequestsTest {
    private static final NodeRequest.TaskCase ARCHIVE = NodeRequest.TaskCase.ARCHIVE;

    private final TaskRunner tasks = new TaskRunner("test");
    private final Map<String, Session> sessions = new ConcurrentHashMap<>();
    private final AtomicInteger runs = new AtomicInteger();
    private final AtomicBoolean proceed = new AtomicBoolean();
    private final AtomicBoolean cancelled = new AtomicBoolean();
    private final EngineFixture bench =
            new EngineFixture(new OperationsController(new JobRegistry(List.of(new TestJob(_ -> "")))));
    private final NodeRequestBroker broker = new NodeRequestBroker(
            (node, request, claim) -> Optional.ofNullable(sessions.get(node))
                    .filter(_ -> claim.getAsBoolean())
                    .ifPresent(session -> session.worker.onRequest(request, session::open)),
            tasks,
            IdGenerator.secure(),
            bench.store::view,
            Duration.ofSeconds(5));

    private interface JobBody {
        String run(JobContext job) throws Exception;
    }

    private record TestJob(JobBody body) implements OperationJob {
        @Override
        public String type() {
            return "test";
        }

        @Override
        public List<String> stages() {
            return List.of("work");
        }

        @Override
        public boolean resumable() {
            return true;
        }

        @Override
        public String run(JobContext context) throws Exception {
            return body.run(context);
        }
    }

    @BeforeEach
    void startOperation() {
        bench.seed.create("o", OperationSpec.of("test", "x", "admin:a", Map.of()));
        bench.settle();
    }

    @AfterEach
    void stop() {
        tasks.close();
    }

    /** Runs the job in the present leader term. */
    private CompletableFuture<String> run(JobBody body) {
        EngineFixture.Started started = bench.started.getLast();
        return new JobRegistry(List.of(new TestJob(body)))
                .effector(tasks, bench.store)
                .start(started.effect(), started.scope())
                .toCompletableFuture();
    }

    private JobRequest start(JobContext job) throws InterruptedException {
        return broker.start(job, "step", "w", NodeRequest.newBuilder().setArchive(ArchiveRequest.getDefaultInstance()));
    }

    private String awaitExitCode(JobContext job) throws InterruptedException {
        try (JobRequest request = start(job)) {
            return "code " + request.next().getExitCode();
        }
    }

    private Session connect(String node, NodeTask task) {
        return new Session(node, new NodeRequestHandler(Map.of(ARCHIVE, task), tasks));
    }

    /** Works until the test lets it end, or it is cancelled. */
    private int work(NodeRequest request, NodeReplyStream reply) throws IOException {
        runs.incrementAndGet();
        reply.begun();
        await().atMost(Duration.ofMinutes(1)).until(() -> proceed.get() || reply.isDisconnected());
        cancelled.set(reply.isDisconnected());
        runs.addAndGet(100);
        return 7;
    }

    private static void until(BooleanSupplier condition) {
        await().atMost(Duration.ofMinutes(1)).until(condition::getAsBoolean);
    }

    private void changeMaster(CompletableFuture<String> job) {
        bench.newTerm();
        assertThatThrownBy(job::join).hasMessageContaining("The next active master will");
    }

    @Test
    void aResultWaitsForTheNextSession() {
        Session session = connect("w", this::work);
        var job = run(this::awaitExitCode);
        until(() -> runs.get() == 1);
        session.end();
        proceed.set(true);
        until(() -> runs.get() == 101);
        session.reconnect();
        assertThat(job.join()).isEqualTo("code 7");
        assertThat(runs).hasValue(101);
        assertThat(cancelled).isFalse();
    }

    @Test
    void theNextMasterAttachesAndReadsAResultAgain() {
        connect("w", this::work);
        var first = run(this::awaitExitCode);
        until(() -> runs.get() == 1);
        changeMaster(first);
        proceed.set(true);
        assertThat(run(this::awaitExitCode).join()).isEqualTo("code 7");
        bench.newTerm(); // before the end of the operation is recorded
        assertThat(run(this::awaitExitCode).join()).isEqualTo("code 7");
        assertThat(runs).hasValue(101);
        assertThat(cancelled).isFalse();
    }

    @Test
    void aCancellationReachesAWorkerThatHadNoSession() {
        Session session = connect("w", this::work);
        var job = run(this::awaitExitCode);
        until(() -> runs.get() == 1);
        session.end();
        bench.seed.change(CoreKinds.OPERATION, "o", OperationSpec::asCancelled);
        assertThatThrownBy(job::join).hasMessageContaining("cancelled");
        assertThat(cancelled).isFalse();
        session.reconnect();
        until(cancelled::get);
    }

    @Test
    void aWorkerThatStaysAwayFailsTheJob() {
        Session session = connect("w", this::work);
        var job = run(this::awaitExitCode);
        until(() -> runs.get() == 1);
        session.end();
        assertThatThrownBy(job::join).hasMessageContaining("has not answered for 5 s");
    }

    @Test
    void aRestartedWorkerDoesNotRunTheTaskAgain() {
        Session session = connect("w", this::work);
        CountDownLatch attached = new CountDownLatch(1);
        var job = run(context -> {
            JobRequest request = start(context);
            attached.countDown();
            request.awaitEnd();
            return "";
        });
        until(() -> attached.getCount() == 0 && runs.get() == 1);
        session.end();
        connect("w", this::work);
        assertThatThrownBy(job::join).hasMessageContaining("restarted");
        assertThat(runs).hasValue(1);
    }

    @Test
    void aStepRunsOnceAndItsResultEndsWithTheOperation() {
        var steps = new JobCommandRunner(
                new CommandRunner(bench.store, bench.clock, IdGenerator.secure(), new ResourceCache()));
        JobBody body = job -> steps.once(job, "worker", () -> "w" + runs.incrementAndGet());
        assertThat(run(body).join()).isEqualTo("w1");
        bench.newTerm();
        assertThat(run(body).join()).isEqualTo("w1");
        bench.started.getLast().end().complete("");
        assertThat(bench.settle().store.view().list("e/")).isEmpty();
    }

    @Test
    void theNextMasterReceivesAnImageFromItsStart(@TempDir Path directory) {
        byte[] content = randomBytes(3_000_001);
        connect("w", (_, reply) -> {
            runs.incrementAndGet();
            ImageExporter.send(to -> to.write(content), directory, reply);
            return 0;
        });
        AtomicInteger pieces = new AtomicInteger();
        JobBody receive = job -> {
            ByteArrayOutputStream image = new ByteArrayOutputStream();
            try (JobRequest request = start(job)) {
                long length = request.next().getContent().getLength();
                while (image.size() < length) {
                    request.next().getOutput().writeTo(image);
                    if (pieces.incrementAndGet() == 5) {
                        until(job.scope()::stopped);
                        job.step();
                    }
                }
            }
            return Sha256Digests.hex(image.toByteArray());
        };
        var first = run(receive);
        until(() -> pieces.get() == 5);
        changeMaster(first);
        assertThat(run(receive).join()).isEqualTo(Sha256Digests.hex(content));
        assertThat(runs).hasValue(1);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void anArchiveBetweenTwoWorkersSurvivesLostSessionsAndANewMaster() {
        int block = 64 << 10;
        byte[] content = randomBytes(400 * block);
        Semaphore blocks = new Semaphore(0);
        Session source = connect("source", (_, reply) -> {
            runs.incrementAndGet();
            for (int at = 0; at < content.length; at += block) {
                reply.output(Arrays.copyOfRange(content, at, at + block));
            }
            return 0;
        });
        Session sink = connect("sink", (_, reply) -> {
            runs.incrementAndGet();
            InputStream in = reply.input(_ -> {});
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (byte[] next = in.readNBytes(block); next.length > 0; next = in.readNBytes(block)) {
                blocks.acquireUninterruptibly();
                all.write(next);
            }
            return Arrays.equals(all.toByteArray(), content) ? 7 : 1;
        });
        JobBody copy = job -> {
            try (var transfer = ArchiveTransfer.between(job, "copy", end("source"), end("sink"), broker, tasks)) {
                return "code " + transfer.next().getExitCode();
            }
        };
        var first = run(copy);
        for (Session session : List.of(source, sink)) {
            blocks.release(100);
            until(() -> blocks.availablePermits() == 0);
            session.end();
            session.reconnect();
        }
        blocks.release(100);
        until(() -> blocks.availablePermits() == 0);
        changeMaster(first);
        blocks.release(100);
        assertThat(run(copy).join()).isEqualTo("code 7");
        assertThat(runs).hasValue(2);
    }

    private static ArchiveTransfer.End end(String node) {
        return new ArchiveTransfer.End(node, ArchiveRequest.getDefaultInstance());
    }

    private static byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    /** A worker's connection to the active master. */
    private final class Session {
        private final String node;
        private final NodeRequestHandler worker;
        private final List<BlockingBidiStream<?, ?>> streams = new CopyOnWriteArrayList<>();

        Session(String node, NodeRequestHandler worker) {
            this.node = node;
            this.worker = worker;
            reconnect();
        }

        void reconnect() {
            worker.onSession(this::open);
            sessions.put(node, this);
        }

        void end() {
            sessions.remove(node);
            streams.forEach(BlockingBidiStream::lost);
        }

        BlockingBidiStream<NodeRequestInput, NodeReply> open() {
            Pipe<NodeReply> up = new Pipe<>();
            Pipe<NodeRequestInput> down = new Pipe<>();
            var workerEnd = new BlockingBidiStream<NodeRequestInput, NodeReply>(up);
            var masterEnd = new BlockingBidiStream<NodeReply, NodeRequestInput>(down);
            up.to.complete(masterEnd.observer());
            down.to.complete(workerEnd.observer());
            streams.addAll(List.of(workerEnd, masterEnd));
            if (equals(sessions.get(node))) {
                broker.onReply(node, masterEnd);
            } else {
                workerEnd.lost();
            }
            return workerEnd;
        }
    }

    /** One direction of a call. */
    private static final class Pipe<T> extends CallStreamObserver<T> {
        private final CompletableFuture<StreamObserver<T>> to = new CompletableFuture<>();

        @Override
        public void onNext(T message) {
            to.join().onNext(message);
        }

        @Override
        public void onCompleted() {
            to.join().onCompleted();
        }

        @Override
        public void onError(Throwable failure) {}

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
    }
}
