package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.process.RunningProgram;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Streams directories through tar, so that a copy needs no room for an archive. Blocks.
 *
 * @param scratch a directory for tar's messages
 * @param onHost gives a command the mount namespace that has the directories
 */
public record TarPipes(HostPrograms programs, Path scratch, UnaryOperator<String[]> onHost) {
    private static final int MAX_MESSAGE_BYTES = 500;

    /** Writes a tar archive. */
    @FunctionalInterface
    public interface ArchiveWriter {
        /** Writes all of it, or throws. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Reads a tar archive. */
    @FunctionalInterface
    public interface ArchiveReader {
        /** Reads as much of it as it needs. */
        void readFrom(InputStream in) throws IOException;
    }

    private interface Exchange {
        void with(RunningProgram tar) throws IOException;
    }

    /** Unpacks an archive into a directory, with its owners and modes. */
    void extract(String directory, ArchiveWriter archive) throws IOException {
        run(
                tar -> {
                    try (OutputStream in = tar.input()) {
                        archive.writeTo(in);
                    }
                },
                "-C",
                directory,
                "--read-full-records",
                "--ignore-zeros",
                "-xpf",
                "-");
    }

    /** Passes a directory to a reader as an archive, and throws unless that was complete. */
    public void read(String directory, ArchiveReader reader) throws IOException {
        run(
                tar -> {
                    reader.readFrom(tar.output());
                    tar.output().transferTo(OutputStream.nullOutputStream());
                },
                "-C",
                directory,
                "-cf",
                "-",
                ".");
    }

    private void run(Exchange exchange, String... arguments) throws IOException {
        SecretFile.ensurePrivateDirectory(scratch);
        Path errors = Files.createTempFile(scratch, "tar", ".errors");
        String[] command = Stream.concat(Stream.of("tar", "--numeric-owner"), Stream.of(arguments))
                .toArray(String[]::new);
        try (RunningProgram tar = programs.start(errors, onHost.apply(command))) {
            exchange.with(tar);
            if (tar.awaitExit() != 0) {
                throw new IOException("tar has failed.");
            }
        } catch (IOException e) {
            try (InputStream said = Files.newInputStream(errors)) {
                throw new IOException(
                        (e.getMessage() + " " + new String(said.readNBytes(MAX_MESSAGE_BYTES), StandardCharsets.UTF_8))
                                .strip(),
                        e);
            }
        } finally {
            Files.delete(errors);
        }
    }
}
