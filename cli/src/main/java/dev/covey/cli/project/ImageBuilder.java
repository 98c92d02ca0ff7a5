package dev.covey.cli.project;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.compose.ComposeBuild;
import dev.covey.model.json.Json;
import dev.covey.pki.Sha256Digests;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.TimeLimit;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;

/** Builds images with the Docker or the Podman of this machine, and takes them apart for an upload. Methods block. */
final class ImageBuilder {

    private static final TimeLimit BUILD_LIMIT = TimeLimit.of(Duration.ofHours(6));
    private static final TimeLimit PROBE_LIMIT = TimeLimit.of(Duration.ofSeconds(30));
    private static final int MAX_MANIFEST_BYTES = 1 << 20;

    /**
     * Such a value goes through the environment, where no other user sees it. No such name steers the engine itself.
     */
    private static final String SECRET_NAME =
            "(?i)(?!DOCKER|BUILD|PODMAN|CONTAINER|REGISTRY|LD_)\\w*(TOKEN|PASS|SECRET|KEY|AUTH)\\w*";

    /** A file for an upload, with its SHA-256 in hexadecimal. */
    record UploadFile(String digest, Path path) {}

    /** An image: its configuration, and its uncompressed layers from the lowest. */
    record BuiltImage(UploadFile configuration, List<UploadFile> layers) {}

    /** An entry of the file manifest.json in what {@code docker save} writes. */
    private record SavedImageEntry(String Config, List<String> Layers) {}

    private final LocalProject project;
    private final String engine;

    /** Throws unless this machine has an engine that works. */
    ImageBuilder(LocalProject project) {
        this.project = project;
        this.engine = Stream.of("docker", "podman")
                .filter(ImageBuilder::works)
                .findFirst()
                .orElseThrow(
                        () -> new CliException(
                                ExitCode.USAGE,
                                "The project has a 'build', and neither Docker nor Podman works on this machine. Nothing was changed."));
    }

    private static boolean works(String engine) {
        try {
            return ExternalProgram.of(engine, "info").run(PROBE_LIMIT).succeeded();
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Builds an image, with the engine's output on standard error.
     *
     * @param architecture that of the workers; empty for this machine's
     */
    BuiltImage build(String name, ComposeBuild build, String architecture) {
        String tag = "localhost/covey-"
                + name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceFirst("-$", "");
        try {
            List<String> command = new ArrayList<>(List.of(engine, "build", "--tag=" + tag));
            // Only Docker's format keeps a HEALTHCHECK.
            command.addAll(engine.equals("podman") ? List.of("--format=docker") : List.of());
            String dockerfile = build.inlineDockerfile().isEmpty()
                    ? build.dockerfile()
                    : Files.writeString(project.newFile(), build.inlineDockerfile())
                            .toString();
            Stream.of("--platform=linux/" + architecture, "--file=" + dockerfile, "--target=" + build.target())
                    .filter(option -> !option.matches("--\\w+=(linux/)?"))
                    .forEach(command::add);
            Map<String, String> secrets = new TreeMap<>(build.arguments());
            secrets.keySet().removeIf(variable -> !variable.matches(SECRET_NAME));
            build.arguments()
                    .forEach((variable, value) -> command.add(
                            "--build-arg=" + variable + (secrets.containsKey(variable) ? "" : "=" + value)));
            command.add(build.context());
            run(command, secrets, "The build of '%s' has failed.".formatted(name));
            Path saved = project.newFile();
            run(
                    List.of(engine, "save", "--output=" + saved, tag),
                    Map.of(),
                    "The image of '%s' cannot be saved.".formatted(name));
            try (TarFile archive = new TarFile(saved)) {
                return unpack(archive);
            } finally {
                Files.delete(saved);
            }
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.FAILED, "Cannot build '%s': %s. Nothing was changed.".formatted(name, e.getMessage()));
        }
    }

    /** The shell moves the engine's output to standard error, because standard output may be JSON. */
    private static void run(List<String> command, Map<String, String> variables, String failure) throws IOException {
        ExternalProgram program = ExternalProgram.of(
                        Stream.concat(Stream.of("/bin/sh", "-c", "exec \"$@\" >&2", "sh"), command.stream())
                                .toList())
                .variables(variables);
        if (!program.errorsTo(ProcessBuilder.Redirect.INHERIT)
                .inThisSession()
                .run(BUILD_LIMIT)
                .succeeded()) {
            throw new CliException(ExitCode.FAILED, failure + " Nothing was changed.");
        }
    }

    private BuiltImage unpack(TarFile archive) throws IOException {
        SavedImageEntry image;
        try (InputStream manifest = open(archive, "manifest.json")) {
            image = Json.read(manifest.readNBytes(MAX_MANIFEST_BYTES), SavedImageEntry[].class)[0];
        }
        List<UploadFile> layers = new ArrayList<>();
        for (String layer : image.Layers()) {
            layers.add(extract(archive, layer));
        }
        return new BuiltImage(extract(archive, image.Config()), layers);
    }

    /** A layer that an image has twice is a symlink the second time. */
    private static InputStream open(TarFile archive, String name) throws IOException {
        TarArchiveEntry entry = archive.getEntries().stream()
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException("its archive lacks " + name));
        return entry.isSymbolicLink()
                ? open(
                        archive,
                        Path.of(name)
                                .resolveSibling(entry.getLinkName())
                                .normalize()
                                .toString())
                : archive.getInputStream(entry);
    }

    /** Docker's containerd store saves compressed layers. */
    private UploadFile extract(TarFile archive, String name) throws IOException {
        Path file = project.newFile();
        MessageDigest digest = Sha256Digests.newDigest();
        try (InputStream in = new BufferedInputStream(open(archive, name));
                OutputStream out = new DigestOutputStream(Files.newOutputStream(file), digest)) {
            in.mark(2);
            boolean compressed = (in.read() | in.read() << Byte.SIZE) == GZIPInputStream.GZIP_MAGIC;
            in.reset();
            (compressed ? new GZIPInputStream(in) : in).transferTo(out);
        }
        return new UploadFile(HexFormat.of().formatHex(digest.digest()), file);
    }
}
