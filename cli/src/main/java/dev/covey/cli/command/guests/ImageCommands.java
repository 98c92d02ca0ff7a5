package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.ImageFile;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.OperationFollower;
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
        Api.DownloadImageRequest body =
                new Api.DownloadImageRequest().name(name).url(source).checksum(checksum);
        ApiReply started = options.client().post(ApiRequests.of(ALL) + ":download", body);
        follow.awaitResult(options, started, clock, "Imported");
    }

    private static void upload(GlobalOptions options, String name, ImageFile file, @Nullable String checksum) {
        String layout = file.layout();
        if (checksum != null) {
            file.verify(parseChecksum(checksum));
        }
        String digest = file.digest();
        Api.Image image = begun(options, name, digest)
                .orElseGet(() -> Api.Image.of(options.client()
                        .post(
                                ApiRequests.of(ALL),
                                new Api.CreateImageRequest()
                                        .name(name)
                                        .digest(digest)
                                        .bytes(file.bytes())
                                        .layout(layout))));
        String place = ApiRequests.of(ALL, CellFormatter.text(image.id()));
        file.send(options.client(), place + "/content");
        options.output().done(options.client().get(place), "Image '" + name + "' is ready.");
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
        Api.PullImageRequest body = new Api.PullImageRequest()
                .name(name)
                .reference(reference)
                .node(node)
                .login(login);
        ApiReply started = options.client().post(ApiRequests.of(ALL) + ":pull", body);
        follow.await(options, started, clock);
    }

    private static Optional<Api.Image> begun(GlobalOptions options, String name, String digest) {
        return Api.ImageList.of(options.client().list(ApiRequests.of(ALL))).items().stream()
                .filter(i -> i.name().equals(name))
                .filter(i -> i.digest().equals(digest))
                .findFirst();
    }
}
