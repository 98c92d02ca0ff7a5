package dev.covey.cli.command.cluster.files;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.UserTerminal;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.ProblemException;
import dev.covey.model.files.ConfigPaths;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.TimeLimit;
import java.io.Console;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the user's editor and {@code diff} on private temporary copies of a configuration file. */
record ConfigFileTools(ConfigFileClient file, OutputPrinter output) {
    /** Returns false if nothing was changed. If saving fails, the edited copy stays on disk. */
    boolean edit() throws IOException, InterruptedException {
        String editor = editor();
        Api.ConfigContent original = file.readIfExists();
        Path directory = Files.createTempDirectory("covey-edit-");
        Path copy = Files.write(
                directory.resolve(ConfigPaths.name(ConfigPaths.check(file.path()))),
                ConfigFileClient.content(original));
        try {
            String edited = runEditor(editor, copy);
            boolean changed = !edited.equals(original.content());
            while (changed && !save(edited, original)) {
                edited = runEditor(editor, copy);
            }
            Files.delete(copy);
            // The directory stays if the editor has left a backup in it.
            boolean _ = directory.toFile().delete();
            return changed;
        } catch (CliException | ProblemException e) {
            output.note("Your version is in " + copy);
            throw e;
        }
    }

    /** Returns false if the check has failed and the user wants to correct the file. */
    private boolean save(String content, Api.ConfigContent original) {
        try {
            file.write(
                    "put",
                    new Api.ConfigWriteRequest()
                            .content(content)
                            .expectedDigest(original.entry().digest()));
            return true;
        } catch (CliException e) {
            Optional<Console> console = UserTerminal.find();
            if (e.code().equals("check_failed") && console.isPresent()) {
                String answer = console.get()
                        .readLine(
                                "%s%nEdit again? [Y/n] ",
                                CellFormatter.safe(
                                        String.valueOf(e.getMessage()).replace('\n', ' ')));
                if (answer != null && answer.matches("(?i)|y|yes")) {
                    return false;
                }
            }
            throw e;
        }
    }

    private static String editor() {
        return Stream.of("VISUAL", "EDITOR")
                .map(name -> System.getenv().getOrDefault(name, ""))
                .filter(value -> !value.isBlank())
                .findFirst()
                .or(() -> UserTerminal.find().map(_ -> "vi"))
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE,
                        "Editing requires a terminal or $EDITOR. In a script, use 'covey config put'."));
    }

    private static String runEditor(String editor, Path copy) throws IOException, InterruptedException {
        int exit = ExternalProgram.of("/bin/sh", "-c", editor + " \"$1\"", "sh", copy.toString())
                .onTerminal()
                .outputTo(Redirect.INHERIT)
                .errorsTo(Redirect.INHERIT)
                .startService()
                .waitFor();
        if (exit != 0) {
            throw new CliException(
                    ExitCode.FAILED, "The editor exited with status %d. Nothing was saved.".formatted(exit));
        }
        return ConfigFileClient.encode(copy);
    }

    /** Returns a unified diff of two versions. */
    String diff(Api.ConfigContent from, Api.ConfigContent to) throws IOException, InterruptedException {
        Path left = Files.createTempFile("covey-diff-", "");
        Path right = Files.createTempFile("covey-diff-", "");
        try {
            Files.write(left, ConfigFileClient.content(from));
            Files.write(right, ConfigFileClient.content(to));
            ProgramResult diff = ExternalProgram.of(
                            "diff", "-u", "-L", label(from), "-L", label(to), left.toString(), right.toString())
                    .inThisSession()
                    .run(TimeLimit.of(Duration.ofMinutes(1)));
            String text = new String(diff.bytes(), StandardCharsets.UTF_8);
            if (diff.exitCode() > 1) {
                throw new IOException(text);
            }
            return text;
        } finally {
            Files.delete(left);
            Files.delete(right);
        }
    }

    private String label(Api.ConfigContent version) {
        return !version.hasEntry()
                ? "/dev/null"
                : "%s\t(version %s)".formatted(file.path(), version.entry().version());
    }
}
