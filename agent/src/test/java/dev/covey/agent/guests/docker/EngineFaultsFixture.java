package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.migration.TestWorker;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;

/** Two workers with a Podman each, and the real code that migrates, backs up and shuts down the container "c". */
abstract class EngineFaultsFixture {
    static final String ID = "c";
    private static final String IMAGE = "a".repeat(64);

    /** Its last write is the one at its shutdown. */
    static final InstanceItem INSTANCE = InstanceItem.newBuilder()
            .setId(ID)
            .setName(ID)
            .setImage(IMAGE)
            .setRunning(true)
            .addAllCommand(List.of(
                    "sh",
                    "-c",
                    "trap 'cp /app/same /app/mode; exit' TERM; echo >/app/gone; while :; do sleep 9 & wait; done"))
            .setMigration(TestWorker.MIGRATION)
            .build();

    private final TaskRunner tasks = new TaskRunner("test");
    private final CloseStack started = new CloseStack();
    final Worker source;
    final Worker target;

    record Worker(TestWorker agent, DockerEngine engine) {
        boolean isRunning() throws InstanceException {
            return agent.isRunning();
        }

        Path file(String path) throws InstanceException {
            return Path.of("/proc/" + engine.pid(ID) + "/root" + path);
        }
    }

    EngineFaultsFixture(Path directory) throws IOException, InstanceException {
        IsolatedEngine.assumeAvailable("podman");
        source = worker(directory.resolve("source"), InstanceReconciler.PREFIX);
        target = worker(directory.resolve("target"), InstanceReconciler.HELD_PREFIX);
        source.engine().create(INSTANCE);
    }

    /** Decides what happens to a request of either worker. */
    volatile Function<String, Optional<FaultyEngine.Fault>> faults = _ -> Optional.empty();

    private Worker worker(Path directory, String prefix) throws IOException, InstanceException {
        var podman = started.add(new IsolatedEngine(Files.createDirectory(directory), PodmanEngineTest.SCRIPT, tasks));
        Path socket = directory.resolve("faulty");
        var proxy = started.add(new FaultyEngine(socket, directory.resolve("api"), line -> faults.apply(line), tasks));
        DockerEngine engine = podman.connect(socket, proxy);
        podman.loadImage(engine, IMAGE, "", "{\"Env\":[\"PATH=/bin\"],\"Volumes\":{\"/data\":{}}}");
        var migrations = new ContainerMigration(engine, podman.volumes, Clock.system());
        return new Worker(
                new TestWorker(
                        directory,
                        INSTANCE,
                        TestWorker.assigned(prefix, INSTANCE),
                        engine,
                        migrations,
                        podman.volumes,
                        tasks),
                engine);
    }

    @AfterEach
    void stop() throws InstanceException {
        faults = _ -> Optional.empty();
        try (tasks;
                started) {
            source.engine().remove(ID);
            target.engine().remove(ID);
        }
    }

    /** Hands the container over, and starts it on the target. */
    void migrate() throws IOException, InstanceException {
        source.agent().handOverTo(target.agent());
        target.engine().start(INSTANCE);
    }
}
