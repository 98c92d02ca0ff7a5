package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.MemoryBudget;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.ids.IdGenerator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Starts, adopts and stops the core's process. For one thread at a time. */
final class CoreProcess {
    private static final Logger LOG = LoggerFactory.getLogger(CoreProcess.class);
    private static final int MAX_LINE_LENGTH = 200;

    private final Path binary;
    private final CoreHome home;
    private final IdGenerator ids;

    /**
     * A running core.
     *
     * @param epoch random for each start
     * @param staleSettings sections of {@link BaseConfig} that have changed since it started
     * @param staleProgram whether another version of Xray has been installed since
     */
    record Running(
            String epoch,
            ProcessHandle process,
            BooleanSupplier alive,
            List<String> staleSettings,
            boolean staleProgram) {}

    CoreProcess(Path binary, CoreHome home, IdGenerator ids) {
        this.binary = binary;
        this.home = home;
        this.ids = ids;
    }

    /** Returns the core that an earlier agent left running. */
    Optional<Running> find() {
        return home.daemon().processes().stream().findFirst().flatMap(this::adopt);
    }

    private Optional<Running> adopt(ProcessHandle process) {
        try {
            Path program = Path.of("/proc", Long.toString(process.pid()), "exe");
            boolean staleProgram = Files.exists(binary) && Files.mismatch(program, binary) >= 0;
            return Optional.of(new Running(
                    Files.readString(home.epoch()),
                    process,
                    () -> home.daemon().runs(process),
                    staleSettings(),
                    staleProgram));
        } catch (IOException | ProblemException e) {
            LOG.warn("cannot adopt the running VPN core", e);
            return Optional.empty();
        }
    }

    /** Compares JSON trees, so the order of keys does not matter. */
    private List<String> staleSettings() throws IOException {
        JsonNode running = Json.readTree(Files.readAllBytes(home.config()));
        JsonNode wanted = Json.readTree(BaseConfig.json());
        return Stream.of(running, wanted)
                .flatMap(config -> config.propertyNames().stream())
                .filter(section -> !running.path(section).equals(wanted.path(section)))
                .distinct()
                .sorted()
                .toList();
    }

    /** Starts a core; it is not ready yet. */
    Running start() throws DriverException {
        if (!Files.isExecutable(binary)) {
            throw new DriverException("There is no VPN core at " + binary + ". Install Covey's package again.");
        }
        try {
            stop();
            String epoch = ids.id();
            SecretFile.write(home.epoch(), epoch);
            SecretFile.write(home.config(), BaseConfig.json());
            Files.deleteIfExists(home.api());
            // The lock may belong to another user if the data directory has moved.
            Files.deleteIfExists(home.api().resolveSibling("api.sock.lock"));
            List<String> arguments = List.of(
                    "serve",
                    "-config=" + home.config(),
                    "-control=" + CoreHome.CONTROL_IN_CORE,
                    "-events=" + CoreHome.EVENTS_IN_CORE);
            Process process = home.daemon()
                    .start(
                            binary,
                            arguments,
                            Map.of(),
                            "MemoryMax=" + MemoryBudget.ofMachine().hardLimitBytes());
            return new Running(epoch, process.toHandle(), process::isAlive, List.of(), false);
        } catch (IOException | ProblemException e) {
            throw new DriverException("The VPN core cannot be started: " + e.getMessage(), e);
        }
    }

    /** Stops the core, if one is running, and waits for it to exit. */
    void stop() {
        home.daemon().stop();
        SecretFile.delete(home.epoch());
    }

    /** Returns the last line of the core's log. */
    String lastLogLine() {
        try {
            List<String> lines = Files.readAllLines(home.daemon().log(), StandardCharsets.UTF_8);
            String clean = (lines.isEmpty() ? "nothing" : lines.getLast()).replaceAll("\\p{Cntrl}", " ");
            return clean.substring(0, Math.min(clean.length(), MAX_LINE_LENGTH));
        } catch (IOException e) {
            return "nothing";
        }
    }

    void trimLog() {
        try {
            home.daemon().trimLog();
        } catch (IOException e) {
            LOG.warn("cannot trim the core's log", e);
        }
    }
}
