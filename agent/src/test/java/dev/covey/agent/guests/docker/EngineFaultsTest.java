package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.guests.instances.InstanceException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Makes each call of the engine in a migration, a backup and a shutdown go wrong in turn. Each run ends with its result
 * or with a failure that names the call, and the container on the source keeps its files.
 */
@Tag("integration")
@Timeout(1800)
final class EngineFaultsTest extends EngineFaultsFixture {
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private int moment;

    enum Operation {
        MIGRATION,
        BACKUP,
        SHUTDOWN
    }

    EngineFaultsTest(@TempDir Path directory) throws IOException, InstanceException {
        super(directory);
    }

    @Test
    void anEngineThatOnlyPretendsIsNoticed() throws Exception {
        assertThat(attempt(Operation.MIGRATION, FaultyEngine.Fault.DOES_NOTHING, call -> call.contains(":c/tag")))
                .as("the target imports the files again")
                .isTrue();
        for (String action : List.of("/stop", "/start")) {
            assertThat(attempt(Operation.MIGRATION, FaultyEngine.Fault.DOES_NOTHING, call -> call.contains(action)))
                    .as(action)
                    .isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void noFaultOfTheEngineHarmsData(Operation operation) throws Exception {
        for (int run = 0; run < 2; run++) { // the first one fills caches
            assertThat(attempt(operation, FaultyEngine.Fault.FAILS, _ -> false)).isTrue();
        }
        int count = calls.size();
        for (FaultyEngine.Fault fault : FaultyEngine.Fault.values()) {
            int results = 0;
            for (int call = 1; call <= count; call++) {
                int number = call;
                results += attempt(operation, fault, _ -> calls.size() == number) ? 1 : 0;
            }
            System.out.printf(
                    "%s, the engine %s: %d calls, %d results, %d failures with their cause%n",
                    operation, fault, count, results, count - results);
        }
    }

    /** Runs an operation after a write, checks what it has left, and returns whether it has succeeded. */
    private boolean attempt(Operation operation, FaultyEngine.Fault fault, Predicate<String> affects) throws Exception {
        String written = "moment " + ++moment;
        target.engine().remove(ID);
        startOnSource();
        for (String file : List.of("/app/same", "/data/seed")) {
            Files.writeString(source.file(file), written);
        }
        Files.writeString(source.file("/app/gone"), "");
        calls.clear();
        AtomicReference<String> affected = new AtomicReference<>("no call");
        faults = call -> {
            calls.add(call);
            return Optional.of(fault).filter(_ -> affects.test(call) && affected.compareAndSet("no call", call));
        };
        var archive = new ByteArrayOutputStream();
        Throwable failure = catchThrowable(() -> {
            switch (operation) {
                case MIGRATION -> migrate();
                case BACKUP -> source.agent().backUp(source.engine(), archive);
                case SHUTDOWN -> source.agent().shutDown();
            }
        });
        faults = _ -> Optional.empty();
        String run = "%s %s".formatted(affected.get(), fault);
        if (failure != null) {
            assertThat(failure)
                    .as(run)
                    .matches(_ -> !run.startsWith("no call"), "a fault has caused it")
                    .isInstanceOfAny(IOException.class, InstanceException.class)
                    .hasMessageContaining("Failed to ");
        } else if (operation == Operation.BACKUP) {
            byte[] tar = new GZIPInputStream(new ByteArrayInputStream(archive.toByteArray())).readAllBytes();
            assertThat(new String(tar, StandardCharsets.ISO_8859_1).split(written + "\0", -1))
                    .as(run)
                    .hasSizeGreaterThan(2);
        } else {
            assertThat(source.isRunning()).as(run).isFalse();
        }
        if (failure == null && operation == Operation.MIGRATION) {
            for (String file : List.of("/app/same", "/app/mode", "/data/seed")) {
                assertThat(target.file(file)).as(run).hasContent(written);
            }
        }
        if (source.isRunning()) {
            Files.writeString(source.file("/app/gone"), "\n");
        }
        startOnSource();
        assertThat(source.file("/app/same")).as(run).hasContent(written);
        assertThat(source.file("/data/seed")).as(run).hasContent(written);
        return failure == null;
    }

    /** The container writes a line to this file once it handles signals. */
    private void startOnSource() throws InstanceException {
        if (!source.isRunning()) {
            source.engine().start(INSTANCE);
        }
        await().pollDelay(Duration.ZERO).until(() -> Files.size(source.file("/app/gone")) == 1);
    }
}
