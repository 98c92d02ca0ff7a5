package dev.covey.master.cluster.files;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigWriteRequest;
import dev.covey.runtime.process.ShellCommand;
import dev.covey.runtime.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks and commits changes to configuration files on the active master. Thread-safe; blocks. */
final class ConfigWriter {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_ROUNDS = 3;
    private static final int MAX_APPEND_ROUNDS = 10;
    private static final int APPEND_LOCKS = 16;

    static final Problem BUSY =
            new Problem.LimitReached("busy", "Too many configuration files are being transferred at once. Try again.");

    private final CommandExecutor executor;
    private final ConfigContentCipher cipher;
    private final Clock clock;
    private final Runnable guard;
    private final List<Object> appendLocks =
            Stream.generate(Object::new).limit(APPEND_LOCKS).toList();

    ConfigWriter(CommandExecutor executor, ConfigContentCipher cipher, Clock clock, Runnable guard) {
        this.executor = executor;
        this.cipher = cipher;
        this.clock = clock;
        this.guard = guard;
    }

    void requireWritable() {
        guard.run();
    }

    /** Every member holds the store in its heap, so files get a third of the smallest heap. */
    long capacityBytes() {
        long heap = StoreCapacity.of(executor.reader().local().view())
                .map(StoreCapacity::heapBytes)
                .orElseGet(Runtime.getRuntime()::maxMemory);
        return Math.min(ConfigEntry.MAX_TOTAL_BYTES, heap / 3);
    }

    CommandResult write(
            ApiCall call, CommandActor actor, Optional<NodeSpec> node, String source, ConfigWriteRequest request) {
        if (request.action() != ConfigWriteRequest.Action.APPEND) {
            return commit(call, actor, node, source, request);
        }
        ConfigPolicy policy = new ConfigTree(executor.reader().local().view()).policy();
        node.ifPresent(writer -> policy.requireWrite(writer, request.path()));
        // Appends take turns, so only another kind of change makes one start over.
        synchronized (appendLocks.get(Math.floorMod(request.path().hashCode(), APPEND_LOCKS))) {
            for (int round = 1; ; round++) {
                try {
                    return commit(call, actor, node, source, asPut(request));
                } catch (ProblemException e) {
                    if (round == MAX_APPEND_ROUNDS
                            || !List.of("file_changed", "file_exists")
                                    .contains(e.problem().code())) {
                        throw e;
                    }
                }
            }
        }
    }

    /** Returns the change that replaces the current content, and only that, with the longer one. */
    private ConfigWriteRequest asPut(ConfigWriteRequest append) {
        ConfigTree tree = new ConfigTree(executor.reader().local().view());
        Optional<ConfigEntry> old = tree.entry(append.path());
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        old.filter(ConfigEntry::hasContent).ifPresent(file -> content.writeBytes(cipher.read(tree, file)));
        content.writeBytes(append.decodeContent());
        return new ConfigWriteRequest(
                ConfigWriteRequest.Action.PUT,
                append.path(),
                Optional.of(Base64.getEncoder().encodeToString(content.toByteArray())),
                Optional.of(old.map(ConfigEntry::digest).orElse("")),
                Optional.empty(),
                Optional.empty(),
                append.mode().filter(_ -> old.isEmpty()),
                append.owner().filter(_ -> old.isEmpty()),
                append.group().filter(_ -> old.isEmpty()),
                append.modifiedAt());
    }

    private CommandResult commit(
            ApiCall call, CommandActor actor, Optional<NodeSpec> node, String source, ConfigWriteRequest request) {
        byte[] content = request.decodeContent();
        String digest = Sha256Digests.hex(content);
        var upload = new WriteConfigFile.Upload(digest, content.length, cipher.encrypt(digest, content));
        return withChecks(node, Map.of(digest, content), passed -> {
            requireWritable();
            return executor.execute(
                    call, actor, new WriteConfigFile(request, upload, node, source, capacityBytes(), passed));
        });
    }

    /** Sets a rule once its check has accepted the files that exist already. */
    CommandResult setRule(ApiCall call, ConfigRuleRequest request) {
        return withChecks(
                Optional.empty(),
                Map.of(),
                passed -> executor.execute(call, new SetConfigRule(request.path(), Optional.of(request), passed)));
    }

    /**
     * Repeats a change until it has passed all checks that it asks for.
     *
     * @param unsaved the contents that are not stored yet, by digest
     */
    private CommandResult withChecks(
            Optional<NodeSpec> node,
            Map<String, byte[]> unsaved,
            Function<Set<WriteConfigFile.Check>, CommandResult> change) {
        Set<WriteConfigFile.Check> passed = new HashSet<>();
        long started = clock.nanos();
        for (int round = 0; round < MAX_ROUNDS; round++) {
            try {
                return change.apply(Set.copyOf(passed));
            } catch (WriteConfigFile.ChecksRequired required) {
                required.checks.forEach((check, file) -> {
                    byte[] candidate = Objects.requireNonNullElseGet(
                            unsaved.get(file.digest()), () -> cipher.read(required.tree, file));
                    requireSuccess(
                            check,
                            run(
                                    check,
                                    candidate,
                                    CHECK_TIMEOUT.minusSeconds(
                                            clock.since(started).toSeconds())),
                            node);
                    passed.add(check);
                });
            }
        }
        throw new ProblemException(
                new Problem.Conflict("file_changed", "The files or rules changed during the check. Try again."));
    }

    private static void requireSuccess(
            WriteConfigFile.Check check, ShellCommand.Result result, Optional<NodeSpec> node) {
        if (result.exitCode() != 0) {
            // An include directive could make the validator quote any file of this master.
            String output = node.map(NodeSpec::master).orElse(true) ? result.output() : "";
            throw new ProblemException(new Problem.Conflict(
                    "check_failed",
                    "'%s' failed its check with exit status %d. Nothing was saved. %s"
                            .formatted(check.path(), result.exitCode(), output)
                            .strip()));
        }
    }

    private static ShellCommand.Result run(WriteConfigFile.Check check, byte[] content, Duration timeout) {
        if (!timeout.isPositive()) {
            return new ShellCommand.Result(1, "The checks of this change took too long.");
        }
        // Validators may need the extension. The rest of the name is unsafe in an unquoted $FILE.
        String extension = check.path().replaceFirst("(?s).*?(\\.\\w{1,16})?\\z", "$1");
        try {
            Path file = Files.createTempFile("covey-check-", extension);
            try {
                Files.write(file, content);
                var result = new ShellCommand(List.of(), timeout).run(check.script(), Map.of("FILE", file.toString()));
                return new ShellCommand.Result(
                        result.exitCode(), result.output().replace(file.toString(), check.path()));
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            return new ShellCommand.Result(1, "The master cannot write a temporary file: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ShellCommand.Result(1, "The master is shutting down.");
        }
    }
}
