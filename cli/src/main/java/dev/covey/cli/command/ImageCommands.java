package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey image} commands. */
@Command(name = "image", description = "Manages instance images.")
public final class ImageCommands {

    private static final String ALL = "images";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public ImageCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists images.")
    void list(@Mixin GlobalOptions options) {
        TextTable table =
                new TextTable(
                        TableColumn.at("NAME", "/name"),
                        TableColumn.at("FORMAT", "/layout"),
                        TableColumn.bytes("SIZE", "/bytes"),
                        new TableColumn(
                                "STATE",
                                i -> i.path("whole").asBoolean(false) ? "ready" : "incomplete"),
                        new TableColumn(
                                "DIGEST", i -> i.path("digest").asString("").substring(0, 12)));
        options.output()
                .list(options.client().list(ApiRequests.of(ALL)), table, "There are no images.");
    }

    @Command(
            name = "import",
            description = {
                "Imports an image from a file.",
                "For containers: a tar file with a root file system, or the output of 'podman save'"
                    + " or 'docker save'. For virtual machines: a qcow2 or raw disk, or an ISO.",
                "Repeat the command to resume an interrupted upload."
            })
    void load(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new resource.")
                    String name,
            @Parameters(index = "1", paramLabel = "FILE", description = "File to import.")
                    Path path) {
        ImageFile file = new ImageFile(path);
        String layout = file.layout();
        String digest = file.digest();
        JsonNode image =
                begun(options, name, digest)
                        .orElseGet(
                                () ->
                                        options.client()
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

    @Command(name = "pull", description = "Pulls an image from a registry for the whole cluster.")
    void pull(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new resource.")
                    String name,
            @Parameters(
                            index = "1",
                            paramLabel = "REFERENCE",
                            description =
                                    "Image reference, such as docker.io/library/nginx:stable.")
                    String reference,
            @Option(
                            names = "--node",
                            paramLabel = "NODE",
                            defaultValue = "",
                            description = "Worker that pulls the image. Defaults to any.")
                    String node,
            @Option(names = "--user", paramLabel = "NAME", description = "Registry user name.")
                    @Nullable String user,
            @Option(
                            names = "--password-stdin",
                            description = "Read the password from standard input.")
                    boolean passwordFromInput) {
        ObjectNode body =
                ApiRequests.body("name", name, "reference", reference, "node", node, "user", user);
        if (passwordFromInput) {
            body.put("password", SecretReader.fromInput());
        }
        JsonNode started = options.client().post(ApiRequests.of(ALL) + ":pull", body).json();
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

    @Command(name = "delete", description = "Deletes an unused image.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "IMAGE", description = "The image's name or id.")
                    String name) {
        confirm.ask("Delete image '" + name + "'");
        options.client().delete(ApiRequests.of(ALL, name));
        options.output().deleted(name, "Image '" + name + "' deleted.");
    }
}
