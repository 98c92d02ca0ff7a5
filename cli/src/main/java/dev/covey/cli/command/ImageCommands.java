package dev.covey.cli.command;

import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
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
    void list(@Mixin Connection connection) {
        Table table =
                new Table(
                        Column.at("NAME", "/name"),
                        Column.bytes("SIZE", "/bytes"),
                        new Column(
                                "STATE",
                                i -> i.path("whole").asBoolean(false) ? "ready" : "incomplete"),
                        new Column("DIGEST", i -> i.path("digest").asString("").substring(0, 12)));
        connection
                .output()
                .list(connection.client().list(Api.of(ALL)), table, "There are no images.");
    }

    @Command(
            name = "import",
            description = {
                "Imports an image from a tar file. The file can be a root file system or the output"
                        + " of 'podman save' or 'docker save'.",
                "Repeat the command to resume an interrupted upload."
            })
    void load(
            @Mixin Connection connection,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new resource.")
                    String name,
            @Parameters(index = "1", paramLabel = "FILE", description = "Tar file to import.")
                    Path path) {
        ImageFile file = new ImageFile(path);
        String layout = file.layout();
        String digest = file.digest();
        JsonNode image =
                begun(connection, name, digest)
                        .orElseGet(
                                () ->
                                        connection
                                                .client()
                                                .post(
                                                        Api.of(ALL),
                                                        Api.body(
                                                                "name", name,
                                                                "digest", digest,
                                                                "bytes", file.bytes(),
                                                                "layout", layout))
                                                .json());
        String place = Api.of(ALL, Cells.text(image.path("id")));
        file.send(connection.client(), place + "/content");
        connection
                .output()
                .done(connection.client().get(place).json(), "Image '" + name + "' is ready.");
    }

    @Command(name = "pull", description = "Pulls an image from a registry for the whole cluster.")
    void pull(
            @Mixin Connection connection,
            @Mixin Follow follow,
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
                Api.body("name", name, "reference", reference, "node", node, "user", user);
        if (passwordFromInput) {
            body.put("password", Secrets.fromInput());
        }
        JsonNode started = connection.client().post(Api.of(ALL) + ":pull", body).json();
        follow.until(connection, started, clock);
    }

    private static Optional<JsonNode> begun(Connection connection, String name, String digest) {
        return connection
                .client()
                .list(Api.of(ALL))
                .path("items")
                .valueStream()
                .filter(i -> i.path("name").asString("").equals(name))
                .filter(i -> i.path("digest").asString("").equals(digest))
                .findFirst();
    }

    @Command(name = "delete", description = "Deletes an unused image.")
    void delete(
            @Mixin Connection connection,
            @Mixin Confirm confirm,
            @Parameters(paramLabel = "IMAGE", description = "The image's name or id.")
                    String name) {
        confirm.ask("Delete image '" + name + "'");
        connection.client().delete(Api.of(ALL, name));
        connection.output().gone(name, "Image '" + name + "' deleted.");
    }
}
