package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.watchdog.FreezeGuard;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.process.JavaCommand;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The program with which a {@link FreezeGuard} resumes a virtual machine: it cancels a migration that has not been
 * handed over, resumes the virtual CPUs, and thaws the guest's file systems.
 */
public final class MachineResumer {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private MachineResumer() {}

    /** Starts a guard for a running machine. The JVM starts only if the guard has to act. */
    static FreezeGuard guard(QemuMachine machine) throws IOException {
        List<String> resume = JavaCommand.of(
                MachineResumer.class,
                String.valueOf(machine.pid()),
                machine.runDirectory().toString());
        return FreezeGuard.start(
                HostPrograms.system(),
                List.of(),
                List.of(resume),
                machine.host().tasks());
    }

    /** Takes the id of the QEMU process and its working directory. */
    public static void main(String[] arguments) throws IOException {
        long pid = Long.parseLong(arguments[0]);
        Path directory = Path.of(arguments[1]);
        try (TaskRunner tasks = new TaskRunner("resume")) {
            try (QmpSession monitor = open(pid, directory, "files", tasks)) {
                resume(monitor);
            }
            try (QmpSession agent = open(pid, directory, "agent", tasks)) {
                agent.synchronize(ProcessHandle.current().pid());
                agent.run("guest-fsfreeze-thaw");
            } catch (IOException e) {
                // The guest runs no agent, so nothing in it is frozen.
            }
        }
    }

    private static QmpSession open(long pid, Path directory, String socket, TaskRunner tasks) throws IOException {
        return new QmpSession(QemuMachine.connect(pid, directory, socket), TIMEOUT, tasks, () -> {});
    }

    private static void resume(QmpSession monitor) throws IOException {
        monitor.run("qmp_capabilities");
        // A stopped agent keeps its connections, on which QEMU would wait for ever.
        for (JsonNode connection : monitor.run("query-yank")) {
            if (!connection.path("type").asString("").equals("chardev")
                    || List.of("agent", "compat_monitor0")
                            .contains(connection.path("id").asString(""))) {
                monitor.tryRun("yank", "instances", List.of(connection));
            }
        }
        LiveMigration.cancel(monitor, Clock.system());
        if (List.of("paused", "postmigrate").contains(QemuEngine.status(monitor))) {
            monitor.run("cont");
        }
    }
}
