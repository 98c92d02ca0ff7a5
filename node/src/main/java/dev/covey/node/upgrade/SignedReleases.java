package dev.covey.node.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.master.cluster.upgrade.ReleaseRepository;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.FieldChecks;
import dev.covey.model.disk.DurableFiles;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.program.BuildVersion;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads releases from an apt repository, or from a folder whose {@code SHA256SUMS} has the detached signature
 * {@code SHA256SUMS.gpg}. Thread-safe; blocks.
 */
public final class SignedReleases implements ReleaseRepository {
    /** The trusted keys. The API cannot change them, so it cannot install unsigned code. */
    static final Path KEYRING = Path.of("/etc/covey/release-keys.gpg");

    /** Written by the package's postinst script. A node's service cannot write below {@code /usr}. */
    private static final Path PACKAGED = Path.of("/usr/lib/covey/cache/release");

    static final List<String> ARCHITECTURES = List.of("amd64", "arm64");
    static final long MAX_PACKAGE_BYTES = 1L << 30;
    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(30);

    private final ReleaseKeyring keyring;
    private final ReleaseFiles files = new ReleaseFiles();
    private final Clock clock;
    private final Path directory;
    private final BlobStore downloads;

    SignedReleases(Path keyring, Path directory, Clock clock) {
        this.keyring = new ReleaseKeyring(keyring);
        this.clock = clock;
        this.directory = directory;
        this.downloads = new BlobStore(directory);
    }

    /** Returns the repository whose downloads a master serves to the nodes. */
    public static SignedReleases ofMaster(DataDirectory directory, Clock clock) {
        return new SignedReleases(KEYRING, directory.upgrade().resolve("served"), clock);
    }

    @Override
    public Release find(String source, Optional<ReleaseVersion> version) {
        try {
            List<Release> offered = source.startsWith("deb ")
                    ? new AptRepository(files, keyring, clock).releases(source)
                    : List.of(source.equals(PACKAGE) ? packaged() : inFolder(ReleaseFiles.folder(source)));
            return offered.stream()
                    .filter(release -> version.map(release.version()::equals).orElse(true))
                    .max(Comparator.comparing(Release::version))
                    .orElseThrow(() -> new IOException("it has no package of Covey"
                            + version.map(wanted -> " " + wanted).orElse("")));
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            throw UpgradePrograms.refused("Cannot read a release at %s: %s.".formatted(source, e.getMessage()));
        }
    }

    @Override
    public Optional<ReleaseVersion> packagedVersion() {
        return deliveredVersion();
    }

    /** Returns a master's warning about a newer package, because nobody reads the output of an unattended upgrade. */
    public static List<String> warnings() {
        return deliveredVersion()
                .filter(delivered -> ReleaseVersion.parse(BuildVersion.text())
                        .filter(own -> own.isBefore(delivered))
                        .isPresent())
                .map(delivered -> "apt has delivered Covey %s. Run 'covey upgrade' to start it.".formatted(delivered))
                .stream()
                .toList();
    }

    private static Optional<ReleaseVersion> deliveredVersion() {
        Path file = PACKAGED.resolve("VERSION");
        try {
            return Files.exists(file)
                    ? ReleaseVersion.parse(Files.readString(file).strip())
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // dpkg is replacing it
        }
    }

    private Release packaged() throws IOException {
        Path sums = PACKAGED.resolve("SHA256SUMS");
        if (!Files.exists(sums)) {
            throw new IOException(
                    "apt has delivered no update to this machine. Install a newer package on all masters");
        }
        return listedIn(Files.readAllBytes(sums), PACKAGED.toUri());
    }

    private Release inFolder(URI folder) throws IOException {
        byte[] sums = files.read(folder.resolve("SHA256SUMS"));
        keyring.verify(sums, files.read(folder.resolve("SHA256SUMS.gpg")));
        return listedIn(sums, folder);
    }

    private Release listedIn(byte[] sums, URI folder) throws IOException {
        Map<String, Artifact> packages = new TreeMap<>();
        for (String architecture : ARCHITECTURES) {
            String name = "covey-linux-" + architecture + ".tar.gz";
            digest(sums, name).ifPresent(digest -> packages.put(architecture, new Artifact(folder + name, digest)));
        }
        byte[] version =
                files.read(folder.resolve("VERSION"), digest(sums, "VERSION").orElse(""));
        return new Release(
                ReleaseVersion.parse(new String(version, UTF_8).strip())
                        .orElseThrow(() -> new IOException("VERSION holds no version number")),
                packages);
    }

    private static Optional<String> digest(byte[] sums, String name) {
        return Pattern.compile("(?m)^([0-9a-f]{64}) [ *]" + Pattern.quote(name) + "$")
                .matcher(new String(sums, UTF_8))
                .results()
                .map(line -> line.group(1))
                .findFirst();
    }

    @Override
    public synchronized Path download(Artifact artifact) {
        requireDigest(artifact.digest());
        Path file = directory.resolve(artifact.digest());
        try {
            return Files.exists(file) ? file : fetch(artifact, file);
        } catch (IOException e) {
            throw UpgradePrograms.refused("Cannot download %s: %s.".formatted(artifact.location(), e.getMessage()));
        }
    }

    /** A digest becomes part of a file name. */
    static void requireDigest(String digest) {
        FieldChecks.that(digest.matches("[0-9a-f]{64}"), "digest", "a SHA-256 digest", digest);
    }

    private Path fetch(Artifact artifact, Path file) throws IOException {
        InstalledVersions.requireSpace(DurableFiles.createDirectories(directory));
        URI location = URI.create(artifact.location());
        Path part = directory.resolve("download");
        try (OutputStream out = Files.newOutputStream(part)) {
            files.copy(location, out, MAX_PACKAGE_BYTES, DOWNLOAD_TIMEOUT);
            ReleaseFiles.requireDigest(location, artifact.digest(), PackageBuilder.sha256(part));
            return DurableFiles.move(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    @Override
    public BlobStore downloads() {
        return downloads;
    }
}
