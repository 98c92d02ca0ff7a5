package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.ProblemException;
import dev.covey.model.guests.storage.ImageChecksum;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey image} commands that are not derived from the kind. */
@Command(name = "image")
public final class ImageCommands {

    private static final String ALL = "images";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public ImageCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(
            name = "import",
            description = {
                "Imports an image from a file or a URL.",
                "For containers: a tar file with a root file system, or the output of 'podman save'"
                        + " or 'docker save'. For virtual machines: a qcow2 or raw disk, or an ISO.",
                "The active master downloads a URL itself. Repeat the command to resume the"
                        + " interrupted upload of a file."
            })
    void load(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Parameters(
                            index = "1",
                            paramLabel = "FILE|URL",
                            description = "File to upload, or http(s) URL to download.")
                    String source,
            @Option(
                            names = "--checksum",
                            paramLabel = "SUM",
                            description = "Checksum to verify, as sha256:HEX or sha512:HEX. Required for a URL.")
                    @Nullable
                    String checksum) {
        if (!source.matches("(?s)[A-Za-z][A-Za-z0-9+.-]*://.*")) {
            upload(options, name, new ImageFile(ApiRequests.parsePath(source)), checksum);
            return;
        }
        if (checksum == null) {
            throw new CliException(
                    ExitCode.USAGE,
                    "A URL requires --checksum. Copy it from the publisher's SHA256SUMS or SHA512SUMS, as"
                            + " sha256:HEX or sha512:HEX.");
        }
        ObjectNode body = ApiRequests.body("name", name, "url", source, "checksum", checksum);
        JsonNode started =
                options.client().post(ApiRequests.of(ALL) + ":download", body).json();
        follow.awaitResult(options, started, clock, "Imported");
    }

    private static void upload(GlobalOptions options, String name, ImageFile file, @Nullable String checksum) {
        String layout = file.layout();
        if (checksum != null) {
            file.verify(parseChecksum(checksum));
        }
        String digest = file.digest();
        JsonNode image = begun(options, name, digest)
                .orElseGet(() -> options.client()
                        .post(
                                ApiRequests.of(ALL),
                                ApiRequests.body(
                                        "name", name,
                                        "digest", digest,
                                        "bytes", file.bytes(),
                                        "layout", layout))
                        .json());
        String place = ApiRequests.of(ALL, CellFormatter.text(image.path("id")));
        file.send(options.client(), place + "/content");
        options.output().done(options.client().get(place).json(), "Image '" + name + "' is ready.");
    }

    private static ImageChecksum parseChecksum(String text) {
        try {
            return ImageChecksum.parse(text);
        } catch (ProblemException e) {
            throw new CliException(ExitCode.USAGE, e.problem().message());
        }
    }

    @Command(name = "pull", description = "Pulls an image from a registry for the whole cluster.")
    void pull(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Parameters(
                            index = "1",
                            paramLabel = "REFERENCE",
                            description = "Image reference, such as docker.io/library/nginx:stable.")
                    String reference,
            @Option(
                            names = "--node",
                            paramLabel = "NODE",
                            defaultValue = "",
                            description = "Worker that pulls the image. Defaults to any.")
                    String node,
            @Option(
                            names = "--login",
                            paramLabel = "SECRET",
                            description = "Secret with the registry's user name and password; see 'covey secret"
                                    + " create --user'.")
                    @Nullable
                    String login) {
        ObjectNode body = ApiRequests.body("name", name, "reference", reference, "node", node, "login", login);
        JsonNode started =
                options.client().post(ApiRequests.of(ALL) + ":pull", body).json();
        follow.await(options, started, clock);
    }

    private static Optional<JsonNode> begun(GlobalOptions options, String name, String digest) {
        return options.client()
                .list(ApiRequests.of(ALL))
                .path("items")
                .valueStream()
                .filter(i -> i.path("name").asString("").equals(name))
                .filter(i -> i.path("digest").asString("").equals(digest))
                .findFirst();
    }
}
