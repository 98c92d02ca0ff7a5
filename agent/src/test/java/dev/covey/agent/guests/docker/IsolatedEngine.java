package dev.covey.agent.guests.docker;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.logs.LogArchive;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;

/** A real container engine in namespaces of its own, with the files of a BusyBox image. Needs root. */
final class IsolatedEngine implements AutoCloseable {
    static final HostPrograms PROGRAMS = new HostPrograms(System.getenv("PATH"));

    final VolumeStore volumes;
    private final Path directory;
    private final TaskRunner tasks;
    private final Process service;

    /** Starts a script that runs the engine with all its files in the working directory, and its socket 'api'. */
    IsolatedEngine(Path directory, String script, TaskRunner tasks) throws IOException {
        this.directory = directory;
        this.tasks = tasks;
        volumes = new VolumeStore("n", directory.resolve("volumes"), PROGRAMS, IdGenerator.secure());
        PROGRAMS.output("sh", "-ec", """
                cd "$0"; mkdir -p root/bin root/app/old/deep root/app/a root/app/b root/data root/etc/ssh; cd root
                cp "$(command -v busybox)" bin/
                for each in $(busybox --list); do [ -e bin/$each ] || ln -s busybox bin/$each; done
                for each in bin/tool app/gone app/same app/mode app/old/deep/file app/a/x app/b/x data/seed
                do echo $each >$each; done
                printf '#!/bin/sh\\ncat /proc/sys/kernel/random/uuid >/etc/ssh/ssh_host_rsa_key' >bin/ssh-keygen
                chmod +x bin/ssh-keygen
                tar -cf ../root.tar .
                """, directory.toString());
        service = new ProcessBuilder("unshare", "-nm", "sh", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    static void assumeAvailable(String program) {
        assumeTrue(
                PROGRAMS.find(program).isPresent() && PROGRAMS.tryRun("unshare", "-nm", "busybox", "true"),
                "skipped: needs root, BusyBox and " + program);
    }

    /** Returns once the engine answers on a socket. */
    DockerEngine connect(Path socket, Clock clock) {
        var engine = new DockerEngine(
                "n",
                directory.resolve("unused"),
                new HostsFiles("n", directory.resolve("names")),
                new LogArchive(directory.resolve("logs"), Clock.system()),
                new DockerEngine.Storage(directory.resolve("own"), volumes, new VolumeMounts(volumes, PROGRAMS, tasks)),
                Map.of("COVEY_CONTAINERS", "unix://" + socket),
                HostState.unwatched(PROGRAMS, tasks, Clock.system()),
                clock);
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> engine.containers().isEmpty());
        return engine;
    }

    void loadImage(DockerEngine engine, String digest, String name, String settings)
            throws IOException, InstanceException {
        Path file = directory.resolve("image.tar");
        try (InputStream in = ContainerRoots.archive(directory.resolve("root.tar"), name, Json.utf8(settings))) {
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        }
        engine.load(digest, "archive", file);
    }

    long pid() {
        return service.pid();
    }

    @Override
    public void close() {
        service.destroy();
        service.onExit().join();
    }
}
