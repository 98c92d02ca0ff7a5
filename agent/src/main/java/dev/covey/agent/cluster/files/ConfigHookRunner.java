package dev.covey.agent.cluster.files;

import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.ProblemException;
import dev.covey.model.files.ConfigCommand;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigProtocol;
import dev.covey.model.files.ConfigProtocol.HookResult;
import dev.covey.model.json.StoredJson;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.process.ShellCommand;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the rules' on-change commands and reports their results. The runner compares states rather than following
 * events. A node that was offline therefore runs each command once when it returns. Blocks; for one thread at a time.
 */
public final class ConfigHookRunner {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigHookRunner.class);
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final ShellCommand.Result INTERRUPTED =
            new ShellCommand.Result(255, "The agent was interrupted before the command finished.");

    /** Files that never stop changing delay their command by this many steps. */
    private static final int MAX_DELAY_STEPS = 10;

    private record Waiting(String fingerprint, int steps) {}

    private final ConfigReplica replica;
    private final ConfigMaster master;
    private final Path file;
    private final ShellCommand shell;
    private final StatusReporter report;
    private final InstantSource clock;
    private final Map<String, HookResult> results = new TreeMap<>();
    private final Map<String, Waiting> waiting = new HashMap<>();
    private List<?> settled = List.of();

    /** Creates a runner that keeps its results in a file, so that a restart repeats no command. */
    public ConfigHookRunner(
            ConfigReplica replica,
            ConfigMaster master,
            Path file,
            ShellCommand shell,
            StatusReporter report,
            InstantSource clock) {
        this.replica = replica;
        this.master = master;
        this.file = file;
        this.shell = shell;
        this.report = report;
        this.clock = clock;
        try {
            SecretFile.read(file, MAX_FILE_BYTES)
                    .ifPresent(json -> StoredJson.read(json, ConfigProtocol.Report.class)
                            .results()
                            .forEach(result -> results.put(result.path(), result)));
        } catch (ProblemException e) {
            LOG.warn("On-change commands will run again: {}", e.getMessage());
        }
    }

    /** Runs the commands whose files have changed and then stayed the same since the last step. */
    public void step() {
        ConfigReplica.Snapshot snapshot = replica.snapshot();
        List<?> state = List.of(snapshot.position(), snapshot.hooks());
        if ((snapshot.hooks().isEmpty() && results.isEmpty()) || state.equals(settled)) {
            return;
        }
        Set<String> paths = snapshot.hooks().stream().map(ConfigCommand::path).collect(Collectors.toSet());
        results.keySet().retainAll(paths);
        waiting.keySet().retainAll(paths);
        try {
            for (ConfigCommand hook : snapshot.hooks()) {
                runIfDue(hook, replica.snapshot().entries().values());
            }
            report.warnings(
                    "config-hooks",
                    results.values().stream()
                            .filter(result -> result.exitCode() != 0)
                            .map(result -> "The on-change command for '/%s' failed. See 'covey config results'."
                                    .formatted(result.path()))
                            .toList());
            master.post(ConfigProtocol.REPORT, currentResults());
            settled = waiting.isEmpty() ? state : List.of();
        } catch (ProblemException e) {
            LOG.debug("The results of on-change commands will be reported later", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void runIfDue(ConfigCommand hook, Collection<ConfigEntry> entries) throws InterruptedException {
        String fingerprint = hook.fingerprint(entries);
        HookResult last = results.get(hook.path());
        Waiting seen = Objects.requireNonNullElse(waiting.remove(hook.path()), new Waiting("", 0));
        if (last == null
                ? entries.stream().noneMatch(hook::covers)
                : last.fingerprint().equals(fingerprint)) {
            return;
        }
        if (!seen.fingerprint().equals(fingerprint) && seen.steps() < MAX_DELAY_STEPS) {
            waiting.put(hook.path(), new Waiting(fingerprint, seen.steps() + 1));
            return;
        }
        // Otherwise a command that restarts the agent or the machine would run again forever.
        save(hook, fingerprint, INTERRUPTED);
        ShellCommand.Result result = shell.run(hook.script(), Map.of());
        LOG.info("The on-change command for '/{}' exited with {}", hook.path(), result.exitCode());
        save(hook, fingerprint, result);
    }

    private void save(ConfigCommand hook, String fingerprint, ShellCommand.Result result) {
        results.put(
                hook.path(),
                new HookResult(hook.path(), fingerprint, result.exitCode(), result.output(), clock.instant()));
        SecretFile.writeJson(file, currentResults());
    }

    private ConfigProtocol.Report currentResults() {
        return new ConfigProtocol.Report(List.copyOf(results.values()));
    }
}
