package dev.covey.node.imports;

import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.vpn.uploads.ImportUploads;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.ImportReport;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@code covey import} on uploaded files. A process of its own keeps SQLite and a large or hostile database out of
 * the master's memory. Thread-safe.
 */
public final class ImportProcess implements ImportUploads, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ImportProcess.class);
    private static final long MAX_FILE_BYTES = 2L << 30;
    private static final long MIN_FREE_BYTES = 512L << 20;
    private static final int MAX_FILES = 16;
    private static final int MAX_REPORT_BYTES = 4 << 20;
    private static final Duration KEPT_FOR = Duration.ofHours(1);

    private final Path program;
    private final Path dataDirectory;
    private final Path directory;
    private final TaskRunner tasks;
    private final Map<String, Long> sizes = new HashMap<>();
    private String upload = "";
    private TaskRunner.Cancel expiry = () -> {};
    private Optional<RunningProgram> process = Optional.empty();

    /** Deletes what a crash has left. Starts nothing until an upload comes. */
    public ImportProcess(Path program, Path dataDirectory, TaskRunner tasks) {
        this.program = program;
        this.dataDirectory = dataDirectory;
        this.directory = dataDirectory.resolve("run/import");
        this.tasks = tasks;
        close();
    }

    @Override
    public synchronized void write(String id, String file, long offset, byte[] part) {
        FieldChecks.id("upload", id);
        FieldChecks.name("file", file);
        FieldChecks.require(!file.contains("/"), "file", "must be a name without a directory.");
        requireIdle();
        if (!id.equals(upload) && offset == 0) {
            close();
            upload = id;
        }
        require(id);
        keep();
        long size = offset + part.length;
        FieldChecks.range("offset", offset, 0, sizes.getOrDefault(file, 0L));
        FieldChecks.require(
                size <= MAX_FILE_BYTES && (sizes.containsKey(file) || sizes.size() < MAX_FILES),
                "file",
                "exceeds the limit of 16 files with 2 GiB each.");
        try {
            Path files = DurableFiles.createPrivateDirectories(directory.resolve("files"));
            // The importer copies an SQLite file.
            FieldChecks.require(
                    files.toFile().getUsableSpace() > MIN_FREE_BYTES + size,
                    "file",
                    "does not fit on this master's disk.");
            try (FileChannel channel =
                    FileChannel.open(files.resolve(file), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.truncate(offset);
            }
            Files.write(files.resolve(file), part, StandardOpenOption.APPEND);
            sizes.put(file, size);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public synchronized void start(String id, RunImportRequest request, Runnable audit) {
        require(id);
        requireIdle();
        audit.run();
        keep();
        ExternalProgram importer = ExternalProgram.of(arguments(request))
                .directory(directory)
                .outputTo(Redirect.to(directory.resolve("report").toFile()))
                .errorsTo(Redirect.to(directory.resolve("errors").toFile()))
                .keepVariables(name -> !name.startsWith("COVEY_"))
                .variables(Map.of("COVEY_JAVA_OPTS", "-Djava.io.tmpdir=."));
        try {
            RunningProgram started = importer.start(TimeLimit.of(KEPT_FOR.plusMinutes(1)));
            process = Optional.of(started);
            started.input().close();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private List<String> arguments(RunImportRequest request) {
        // When memory runs out, the kernel must end the import and not the master.
        List<String> words = new ArrayList<>(
                List.of("sh", "-c", "echo 1000 >/proc/self/oom_score_adj; exec \"$0\" \"$@\"", program.toString()));
        words.addAll(List.of(
                "import",
                request.software(),
                "files",
                "--uploaded",
                "--output=json",
                "--data-dir=" + dataDirectory.toAbsolutePath()));
        words.add("--plan=" + !request.apply());
        words.add("--any-version=" + request.anyVersion().orElse(false));
        request.name().ifPresent(name -> words.add("--name=" + name));
        request.nodes().orElse(List.of()).forEach(node -> words.add("--node=" + node));
        request.urls().orElse(List.of()).forEach(url -> words.add("--url=" + url));
        request.start().ifPresent(start -> words.add(start ? "--start" : "--no-start"));
        return words;
    }

    @Override
    public ImportRunView await(String id, Duration timeout) {
        try {
            var _ = lastRun(id).isOverWithin(timeout);
        } catch (InterruptedIOException e) {
            // The caller gets the present state.
        }
        return state(id);
    }

    private synchronized RunningProgram lastRun(String id) {
        require(id);
        return process.orElseThrow(() -> HttpErrors.notFound("This upload has not been run."));
    }

    private synchronized ImportRunView state(String id) {
        if (!lastRun(id).isOver()) {
            return new ImportRunView(true, Optional.empty(), "");
        }
        String report = output("report");
        if (report.endsWith("}\n")) {
            return new ImportRunView(false, Optional.of(Json.read(Json.utf8(report), ImportReport.class)), "");
        }
        String error = output("errors")
                .lines()
                .filter(line -> line.startsWith("covey: "))
                .map(line -> line.replaceFirst("covey: ", ""))
                .findFirst()
                .orElse("The importer ended without a report, perhaps for lack of memory. Use the command line.");
        return new ImportRunView(false, Optional.empty(), error);
    }

    private String output(String file) {
        try (InputStream in = Files.newInputStream(directory.resolve(file))) {
            return new String(in.readNBytes(MAX_REPORT_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public synchronized void delete(String id) {
        require(id);
        close();
    }

    /** Ends a running import and deletes the files. */
    @Override
    public synchronized void close() {
        // It ends its parser and deletes its copies itself.
        process.ifPresent(RunningProgram::terminate);
        process = Optional.empty();
        upload = "";
        sizes.clear();
        try {
            DurableFiles.deleteTree(directory);
        } catch (IOException e) {
            LOG.warn("Cannot delete the uploaded files in {}: {}", directory, e.getMessage());
        }
        expiry.cancel();
    }

    private void keep() {
        expiry.cancel();
        expiry = tasks.after(KEPT_FOR, this::close);
    }

    private void require(String id) {
        if (!id.equals(upload)) {
            throw HttpErrors.notFound(
                    "The files have expired, another upload has replaced them, or the active master has changed. Upload them again.");
        }
    }

    private void requireIdle() {
        if (process.filter(run -> !run.isOver()).isPresent()) {
            throw new ProblemException(
                    new Problem.Conflict("import_running", "An import is running. Wait for its end."));
        }
    }

    private static ProblemException failed(IOException cause) {
        return new ProblemException(new Problem.Failed(
                "import_failed",
                "Cannot handle the upload: %s. Check this master's disk.".formatted(cause.getMessage())));
    }
}
