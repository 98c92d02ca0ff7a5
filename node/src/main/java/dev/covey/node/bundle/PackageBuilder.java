package dev.covey.node.bundle;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.disk.DurableFiles;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramTimeoutException;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Packages the running Covey installation for other machines and caches the tarball. Nodes that share the installation
 * share the cache. Thread-safe; callers block during packaging (about 30 s on two cores).
 */
public final class PackageBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(PackageBuilder.class);
    private static final long MINUTES_TO_PACK = 10;
    private static final long ROOM_TO_PREPARE = 1L << 30;

    /** URLs that are safe inside the script's single quotes. */
    private static final Pattern URL = Pattern.compile("https?://[A-Za-z0-9._~:/\\[\\]-]+(\\?\\w+=\\w+)?");

    private final Path home;
    private final Path folder;
    private final Path cacheDirectory;
    private @Nullable PackageTarball made;
    private @Nullable PackageTarball other;
    private String otherStamp = "";
    private volatile Optional<RunningProgram> packing = Optional.empty();

    /**
     * Creates a packager without building anything.
     *
     * @param home the installation directory: {@code bin}, {@code lib}, {@code share}
     * @param folder holds packages for other architectures, and the cache if {@code home} is read-only; need not exist
     */
    public PackageBuilder(Path home, Path folder) {
        this.home = home;
        this.folder = folder;
        this.cacheDirectory = Files.isWritable(home) ? home.resolve("cache") : folder;
    }

    /**
     * The packed program.
     *
     * @throws ProblemException {@link Problem.Failed} if it cannot be packed here
     */
    public synchronized PackageTarball tarball() {
        PackageTarball known = made;
        if (known == null || !Files.isReadable(known.file())) {
            try {
                Path file = packed();
                known = new PackageTarball(file, sha256(file), architecture());
            } catch (IOException e) {
                throw failed(String.valueOf(e.getMessage()));
            }
            made = known;
        }
        return known;
    }

    /**
     * Returns the package for an architecture. The local one is built here; others must be built with {@code ./dev
     * package} and copied into the folder.
     *
     * @param architecture the Debian architecture name
     */
    public synchronized Optional<PackageTarball> tarball(String architecture) {
        if (architecture.equals(architecture())) {
            return Optional.of(tarball());
        }
        Path file = folder.resolve("covey-linux-" + architecture + ".tar.gz");
        try {
            String stamp = file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file);
            if (!stamp.equals(otherStamp)) {
                other = new PackageTarball(file, sha256(file), architecture);
                otherStamp = stamp;
            }
            return Optional.ofNullable(other);
        } catch (IOException e) {
            return Optional.empty(); // no package for this architecture
        }
    }

    /** Builds the package in advance if there is enough free disk space. */
    public void prepare() {
        try {
            DurableFiles.createDirectories(cacheDirectory);
            if (cacheDirectory.toFile().getUsableSpace() >= ROOM_TO_PREPARE) {
                packed();
            }
        } catch (IOException | ProblemException e) {
            if (!Thread.currentThread().isInterrupted()) {
                LOG.warn("Cannot package the program for other servers yet: {}", e.getMessage());
            }
        }
    }

    /** Stops a running build, which would otherwise outlive this process. */
    public void stop() {
        packing.ifPresent(RunningProgram::terminate);
    }

    /** Digests by architecture, for the script; empty for a package that is not there. */
    private String digest(String architecture) {
        return tarball(architecture).map(PackageTarball::sha256).orElse("");
    }

    /**
     * Returns the install script for a new machine. It embeds the package digest, so the package can be downloaded over
     * an untrusted connection.
     *
     * @param folderUrl the URL of the folder with {@code covey-linux-ARCHITECTURE.tar.gz}; its query goes with each
     *     download
     */
    public String installScript(String folderUrl) {
        if (!URL.matcher(folderUrl).matches()) {
            throw new ProblemException(new Problem.Invalid("folderUrl", "an http or https URL", folderUrl));
        }
        try (InputStream template = PackageBuilder.class.getResourceAsStream("install.sh")) {
            byte[] text = Objects.requireNonNull(template).readAllBytes();
            return new String(text, StandardCharsets.UTF_8)
                    .replace("@URL@", folderUrl)
                    .replace("@AMD64@", digest("amd64"))
                    .replace("@ARM64@", digest("arm64"));
        } catch (IOException e) {
            throw failed(String.valueOf(e.getMessage()));
        }
    }

    private synchronized Path packed() throws IOException {
        String architecture = architecture();
        Path file = cacheDirectory.resolve("covey-linux-" + architecture + "-" + fingerprint() + ".tar.gz");
        DurableFiles.createDirectories(cacheDirectory);
        try (FileChannel turn = FileChannel.open(cacheDirectory.resolve("packing"), CREATE, WRITE);
                FileLock _ = turn.lock()) {
            if (!Files.isReadable(file)) {
                removeOlder();
                pack(file);
            }
        }
        return file;
    }

    private void pack(Path file) throws IOException {
        Path logFile = Files.createTempFile("covey-bundle", ".log");
        // The kernel gives each session an equal share of the processors, so a new one would undo "nice".
        ExternalProgram packer = ExternalProgram.of(
                        "nice", home.resolve("bin/covey-bundle").toString(), file.toString())
                .inThisSession()
                .outputTo(Redirect.to(logFile.toFile()))
                .variables(Map.of("JAVA_HOME", System.getProperty("java.home")));
        try (RunningProgram process = packer.start(TimeLimit.of(Duration.ofMinutes(MINUTES_TO_PACK)))) {
            packing = Optional.of(process);
            process.input().close();
            if (process.awaitExit() != 0) {
                throw failed(Files.readString(logFile).strip());
            }
        } catch (ProgramTimeoutException e) {
            throw failed("it took longer than " + MINUTES_TO_PACK + " minutes");
        } finally {
            Files.deleteIfExists(logFile);
        }
    }

    private void removeOlder() throws IOException {
        try (Stream<Path> files = Files.list(cacheDirectory)) {
            for (Path file : files.filter(PackageBuilder::isOurs).toList()) {
                Files.delete(file);
            }
        }
    }

    private static boolean isOurs(Path file) {
        String name = Objects.requireNonNull(file.getFileName()).toString();
        return name.startsWith("covey-linux-" + architecture() + "-") && name.endsWith(".tar.gz");
    }

    /** Returns a cheap fingerprint of the installation from its real path and file metadata. */
    private String fingerprint() throws IOException {
        MessageDigest digest = Sha256Digests.newDigest();
        Path real = home.toRealPath();
        digest.update(real.toString().getBytes(StandardCharsets.UTF_8));
        try (Stream<Path> files = Files.list(real.resolve("lib"))) {
            for (Path file : files.sorted().toList()) {
                String line = file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file);
                digest.update(line.getBytes(StandardCharsets.UTF_8));
            }
        }
        return HexFormat.of().formatHex(digest.digest(), 0, 8);
    }

    /** Returns a file's SHA-256 in hexadecimal. */
    public static String sha256(Path file) throws IOException {
        MessageDigest digest = Sha256Digests.newDigest();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(java.io.OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Returns the Debian name of this machine's architecture. */
    public static String architecture() {
        String name = System.getProperty("os.arch");
        return name.equals("aarch64") ? "arm64" : name;
    }

    private static ProblemException failed(String why) {
        return new ProblemException(
                new Problem.Failed("package_failed", "Cannot package the program for other machines: " + why));
    }
}
