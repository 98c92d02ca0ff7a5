package dev.covey.runtime.process;

import dev.covey.runtime.task.TaskRunner;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The one way to run another program (decision 114). Every run has a {@link TimeLimit}, at which the program's whole
 * process group is killed, and collected output has a bound. Only {@link #startService} has no time limit.
 *
 * <p>By default the program inherits the environment and the working directory, and its standard error is merged into
 * its standard output. The setters change this object and return it. For one thread.
 */
public final class ExternalProgram {
    private static final int MAX_OUTPUT_BYTES = 8 << 20;

    /** A pipe holds at least one page, so a write of this size cannot block (pipe(7)). */
    private static final int PIPE_BYTES = 4096;

    /** Makes a program the leader of a new process group, and keeps its process id. Only Linux has it. */
    static final Optional<String> SETSID = Stream.of("/usr/bin/setsid", "/bin/setsid")
            .filter(path -> Files.isExecutable(Path.of(path)))
            .findFirst();

    private final List<String> command;
    private final ProcessBuilder builder = new ProcessBuilder().redirectErrorStream(true);
    private Optional<String> groupLauncher = SETSID;
    private OptionalInt keptBytes = OptionalInt.empty();
    private byte[] input = new byte[0];

    private ExternalProgram(List<String> command) {
        this.command = List.copyOf(command);
    }

    /** Prepares a program, given by its name or path, with its arguments. Every user can read arguments. */
    public static ExternalProgram of(List<String> command) {
        return new ExternalProgram(command);
    }

    /** See {@link #of(List)}. */
    public static ExternalProgram of(String... command) {
        return of(List.of(command));
    }

    /** Sets the working directory. */
    public ExternalProgram directory(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    /** Removes the environment variables whose names do not pass a test. */
    public ExternalProgram keepVariables(Predicate<String> name) {
        builder.environment().keySet().removeIf(name.negate());
        return this;
    }

    /** Removes all environment variables. */
    public ExternalProgram clearVariables() {
        return keepVariables(_ -> false);
    }

    /** Adds environment variables. */
    public ExternalProgram variables(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    /** Sets the standard input for {@link #run}, which is otherwise empty. */
    public ExternalProgram input(byte[] bytes) {
        input = bytes.clone();
        return this;
    }

    /** Takes the standard input from a file. */
    public ExternalProgram inputFrom(Path file) {
        builder.redirectInput(file.toFile());
        return this;
    }

    /** Redirects the standard output. */
    public ExternalProgram outputTo(Redirect target) {
        builder.redirectOutput(target);
        return this;
    }

    /** Keeps the standard error apart from the output. With {@link Redirect#PIPE}, it is read instead of the output. */
    public ExternalProgram errorsTo(Redirect target) {
        builder.redirectErrorStream(false).redirectError(target);
        return this;
    }

    /** Makes {@link #run} accept output of any length, and keep only its end. */
    public ExternalProgram keepLastBytes(int count) {
        keptBytes = OptionalInt.of(count);
        return this;
    }

    /**
     * Leaves the program in the session and the process group of this process. At the time limit, the program and its
     * descendants are killed instead of a group.
     */
    public ExternalProgram inThisSession() {
        groupLauncher = Optional.empty();
        return this;
    }

    /** Gives the program the standard input and the terminal of this process; see {@link #inThisSession}. */
    public ExternalProgram onTerminal() {
        builder.redirectInput(Redirect.INHERIT);
        return inThisSession();
    }

    /**
     * Runs the program to its end. A daemon that it has left behind keeps running, and does not delay the result. A
     * missing program causes the exit code 127 or an exception. Blocks.
     *
     * @throws ProgramTimeoutException at the time limit, even if the kernel cannot end the program
     * @throws java.io.InterruptedIOException if the thread is interrupted. Its interrupt flag stays set
     * @throws IOException if the program cannot start, or prints more than 8 MiB
     */
    public ProgramResult run(TimeLimit limit) throws IOException {
        try (RunningProgram program = start(limit)) {
            if (input.length <= PIPE_BYTES) {
                feed(program);
                return collect(program);
            }
            try (TaskRunner writer = new TaskRunner("program-input")) {
                writer.executeHeavy(() -> feed(program));
                return collect(program);
            }
        }
    }

    private void feed(RunningProgram program) {
        try (OutputStream to = program.input()) {
            to.write(input);
        } catch (IOException e) {
            // The program did not read all input. Its output and exit code say why.
        }
    }

    /** Never blocks on the pipe, which a daemon or a process that hangs in the kernel may keep open. */
    private ProgramResult collect(RunningProgram program) throws IOException {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        int idlePolls = 0;
        boolean over = false;
        while (!over) {
            over = program.isOverWithin(Duration.ofMillis(Math.min(idlePolls, 100)));
            byte[] more = program.output().readNBytes(program.output().available());
            idlePolls = more.length == 0 ? idlePolls + 1 : 0;
            printed.writeBytes(more);
            bound(printed);
        }
        program.requireInTime(printed.toString(StandardCharsets.UTF_8));
        return new ProgramResult(program.awaitExit(), printed.toByteArray());
    }

    private void bound(ByteArrayOutputStream printed) throws IOException {
        if (printed.size() <= keptBytes.orElse(MAX_OUTPUT_BYTES)) {
            return;
        }
        int kept = keptBytes.orElseThrow(() -> new IOException(name() + " printed more than 8 MiB, and was killed."));
        byte[] all = printed.toByteArray();
        printed.reset();
        printed.write(all, all.length - kept, kept);
    }

    /** Starts a program whose streams the caller uses. The caller must close the result, and bound what it keeps. */
    public RunningProgram start(TimeLimit limit) throws IOException {
        Process process = builder.command(
                        Stream.concat(groupLauncher.stream(), command.stream()).toList())
                .start();
        boolean readsErrors =
                !builder.redirectErrorStream() && builder.redirectError().equals(Redirect.PIPE);
        return new RunningProgram(
                name(), process, readsErrors ? process.getErrorStream() : process.getInputStream(), limit);
    }

    /**
     * Starts a program that runs until it is stopped, such as a daemon or the user's editor. It has no time limit, and
     * stays in this session. {@code BannedCallsTest} lists the classes that may call this.
     */
    public Process startService() throws IOException {
        return builder.command(command).start();
    }

    /** Returns the name of its file. */
    public String name() {
        return new File(command.getFirst()).getName();
    }
}
