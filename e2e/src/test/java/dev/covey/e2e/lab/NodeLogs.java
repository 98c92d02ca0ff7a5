package dev.covey.e2e.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps the logs of nodes whose files are about to be deleted. {@code ./dev test} names the folder in the property
 * {@code covey.logs}, and prints the end of each log after a failure. Thread-safe.
 */
public final class NodeLogs {

    private static final AtomicInteger SAVED = new AtomicInteger();

    private NodeLogs() {}

    /** Copies the log, unless it is missing or empty. It never throws, because the caller is tearing down. */
    public static void save(String name, Path log) {
        String folder = System.getProperty("covey.logs");
        if (folder == null || log.toFile().length() == 0) {
            return;
        }
        try {
            Path copy = Files.createDirectories(Path.of(folder))
                    .resolve("%03d-%s".formatted(SAVED.incrementAndGet(), name));
            Files.copy(log, copy, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            System.out.println("Cannot save " + log + ": " + e);
        }
    }
}
