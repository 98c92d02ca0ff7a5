package dev.covey.agent.platform.host;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;

/** Facts about the time since this machine has booted. Blocks briefly; thread-safe. */
public final class MachineBoot {

    /** The index of {@code starttime} among the fields that follow the name in proc_pid_stat(5). */
    private static final int START_TIME = 19;

    private static final String KERNEL = "vmlinuz-";

    private MachineBoot() {}

    /** Identifies the current boot. A system container shares its host's kernel, so the start of init is part of it. */
    public static String id() {
        String init = KernelFiles.read(Path.of("/proc/1/stat"));
        String[] fields = init.substring(init.lastIndexOf(')') + 1).strip().split(" ", -1);
        return KernelFiles.read(Path.of("/proc/sys/kernel/random/boot_id")).strip() + "/"
                + (fields.length > START_TIME ? fields[START_TIME] : "");
    }

    /** Returns why this machine needs a reboot, in one sentence; empty if nothing says so. */
    public static Optional<String> rebootReason() {
        return rebootReason(
                Path.of("/"),
                ProcessHandle.of(1).flatMap(init -> init.info().startInstant()).orElse(Instant.MAX));
    }

    /** Ubuntu and unattended-upgrades leave a file. Elsewhere, only a new kernel shows it. */
    static Optional<String> rebootReason(Path root, Instant booted) {
        if (Files.exists(root.resolve("run/reboot-required"))) {
            return Optional.of("An installed update asks for it.");
        }
        try (DirectoryStream<Path> kernels = Files.newDirectoryStream(root.resolve("boot"), KERNEL + "*")) {
            for (Path kernel : kernels) {
                // A package keeps the time at which its files were modified.
                if (((FileTime) Files.getAttribute(kernel, "unix:ctime"))
                        .toInstant()
                        .isAfter(booted)) {
                    return Optional.of("Linux %s was installed after the last boot."
                            .formatted(String.valueOf(kernel.getFileName()).substring(KERNEL.length())));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // a system container has no kernel
        }
    }
}
