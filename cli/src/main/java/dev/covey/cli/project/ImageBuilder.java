package dev.covey.cli.project;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.project.ImageUnpacker.BuiltImage;
import dev.covey.compose.ComposeBuild;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds images with the Docker or the Podman of this machine. Methods block. */
final class ImageBuilder {

    private static final TimeLimit BUILD_LIMIT = TimeLimit.of(Duration.ofHours(6));
    private static final TimeLimit PROBE_LIMIT = TimeLimit.of(Duration.ofSeconds(30));

    /**
     * Such a value goes through the environment, where no other user sees it. No such name steers the engine itself.
     */
    private static final String SECRET_NAME =
            "(?i)(?!DOCKER|BUILD|PODMAN|CONTAINER|REGISTRY|LD_)\\w*(TOKEN|PASS|SECRET|KEY|AUTH)\\w*";

    private final LocalProject project;
    private final ImageUnpacker unpacker;
    private final String engine;

    /**
     * Throws unless this machine has an engine that works. It is given the sizes of the layers that the cluster has.
     */
    ImageBuilder(LocalProject project, Map<String, Long> knownLayers) {
        this.unpacker = new ImageUnpacker(project, knownLayers);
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
            return ExternalProgram.of(engine, "version").run(PROBE_LIMIT).succeeded();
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
            return engine.equals("podman") ? unpacker.fromPodman(tag) : unpacker.fromDocker(tag);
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
}
