package dev.covey.agent.guests.volumes;

import dev.covey.model.ProblemException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The UEFI variables of the virtual machine that boots from a volume. They name its boot loader, so they go wherever
 * the volume's data goes.
 */
public record FirmwareVariables(Path file) {

    /** The most that they may take, in bytes. */
    public static final int MAX_BYTES = 4 << 20;

    /** Returns them; none if no such machine has booted from the volume. */
    public byte[] read() throws IOException {
        try {
            return SecretFile.read(file, MAX_BYTES).orElse(new byte[0]);
        } catch (ProblemException e) {
            throw new IOException(e.problem().message(), e);
        }
    }

    /** Keeps them. Empty ones change nothing. */
    public void save(byte[] variables) throws IOException {
        if (variables.length > MAX_BYTES) {
            throw new IOException("The UEFI variables are too large.");
        }
        if (variables.length > 0 && !Arrays.equals(variables, read())) {
            DurableFiles.write(file, variables);
        }
    }
}
