package dev.covey.cli.command;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey instance} commands that copy whole instances. */
public final class InstanceCopyCommands {
    private static final String NAME = "Name of the new instance.";
    private static final String INSTANCE = "The instance's name or id.";

    private InstanceCopyCommands() {}

    /** Adds the commands to {@code covey instance}. */
    public static CommandLine addTo(CommandLine instance, InstantSource clock) {
        return instance.addSubcommand(new Clone(clock))
                .addSubcommand(new Export())
                .addSubcommand(new Import(clock));
    }

    @Command(name = "clone", description = "Copies an instance with its volumes, also while it runs.")
    static final class Clone implements Runnable {
        private final InstantSource clock;

        @Mixin
        GlobalOptions options = new GlobalOptions();

        @Mixin
        OperationFollower follow = new OperationFollower();

        @Mixin
        CopyTargetOptions target = new CopyTargetOptions();

        @Parameters(index = "0", paramLabel = "INSTANCE", description = INSTANCE)
        String instance = "";

        @Parameters(index = "1", paramLabel = "NAME", description = NAME)
        String name = "";

        Clone(InstantSource clock) {
            this.clock = clock;
        }

        @Override
        public void run() {
            follow.awaitResult(
                    options,
                    options.client()
                            .post(ApiRequests.of("instances", instance) + ":clone", target.body(name))
                            .json(),
                    clock,
                    "Created");
        }
    }

    @Command(
            name = "export",
            description = {
                "Saves an instance with its volumes as a .tar.gz file.",
                "The file is not encrypted, and contains the instance's environment."
            })
    static final class Export implements Runnable {
        @Mixin
        GlobalOptions options = new GlobalOptions();

        @Parameters(index = "0", paramLabel = "INSTANCE", description = INSTANCE)
        String instance = "";

        @Parameters(index = "1", paramLabel = "FILE", description = "File to create, or - for standard output.")
        Path file = Path.of("");

        @Override
        public void run() {
            FileDownload.save(
                    options,
                    file,
                    () -> options.client().events(ApiRequests.of("instances", instance) + ":export", Map.of()));
        }
    }

    @Command(name = "import", description = "Creates an instance from an exported file.")
    static final class Import implements Runnable {
        private final InstantSource clock;

        @Mixin
        GlobalOptions options = new GlobalOptions();

        @Mixin
        OperationFollower follow = new OperationFollower();

        @Mixin
        CopyTargetOptions target = new CopyTargetOptions();

        @Parameters(index = "0", paramLabel = "NAME", description = NAME)
        String name = "";

        @Parameters(index = "1", paramLabel = "FILE", description = "File that 'covey instance export' wrote.")
        Path file = Path.of("");

        Import(InstantSource clock) {
            this.clock = clock;
        }

        @Override
        public void run() {
            ImageFile archive = new ImageFile(file);
            JsonNode started = options.client()
                    .post(
                            ApiRequests.of("instance-imports"),
                            ApiRequests.body("target", target.body(name), "bytes", archive.bytes()))
                    .json();
            archive.send(
                    options.client(),
                    ApiRequests.of("instance-imports", started.path("id").asString("")) + "/content");
            follow.awaitResult(options, started, clock, "Created");
        }
    }
}
