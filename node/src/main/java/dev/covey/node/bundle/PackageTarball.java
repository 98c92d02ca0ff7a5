package dev.covey.node.bundle;

import java.nio.file.Path;

/**
 * An installation package that contains Covey and its Java runtime.
 *
 * @param file a gzipped tar with one top folder, {@code covey}
 * @param sha256 the file's digest, 64 lower-case hexadecimal digits
 * @param architecture {@code amd64} or {@code arm64}
 */
public record PackageTarball(Path file, String sha256, String architecture) {}
