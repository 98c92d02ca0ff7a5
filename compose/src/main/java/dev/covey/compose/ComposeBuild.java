package dev.covey.compose;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How the image of a service is built.
 *
 * @param context an absolute directory, or the URL of a Git repository
 * @param dockerfile absolute, or relative to a repository; empty for the engine's default
 * @param inlineDockerfile the text of the Dockerfile, if the Compose file has it; else empty
 * @param target the stage to build; empty for the last
 * @param arguments their values may be secret
 * @param pullsFirst whether the service also names an image, which is built only if it cannot be pulled
 */
public record ComposeBuild(
        String context,
        String dockerfile,
        String inlineDockerfile,
        String target,
        Map<String, String> arguments,
        boolean pullsFirst) {

    /** Reads the {@code build} of a service. */
    static ComposeBuild of(ComposeValue service, ComposeSource source) {
        ComposeValue build = service.get("build")
                .ignoring(
                        "labels",
                        "tags",
                        "cache_from",
                        "cache_to",
                        "platforms",
                        "pull",
                        "no_cache",
                        "network",
                        "extra_hosts",
                        "shm_size",
                        "ulimits",
                        "provenance",
                        "sbom",
                        "isolation")
                .allowing("context", "dockerfile", "dockerfile_inline", "target", "args");
        ComposeValue context = build.get("context");
        String dockerfile = build.get("dockerfile").text();
        String where = context.text();
        if (!where.matches("(https?://|git@).*")) {
            Path directory = (context.isSet() ? context : service)
                    .path(where)
                    .orElse(build.scope().directory());
            Optional<Path> file = build.attempt(() -> directory
                    .resolve(build.get("dockerfile").textOr("Dockerfile"))
                    .normalize());
            build.require(
                    Stream.concat(Stream.of(directory), file.stream())
                            .noneMatch(path -> source.typeOf(path) == ComposeSource.PathType.FORBIDDEN),
                    "reads files outside the project's directory. If the project may have them, allow that in the command line (--read).");
            where = directory.toString();
            dockerfile = dockerfile.isEmpty() ? "" : file.map(Path::toString).orElse("");
        }
        return new ComposeBuild(
                where,
                dockerfile,
                build.get("dockerfile_inline").text(),
                build.get("target").text(),
                ComposeEnvironment.assignments(build.get("args"), new TreeMap<>()),
                service.get("image").isSet());
    }

    /** Returns the same build for a service that must not pull. Those that are equal make the same image. */
    public ComposeBuild withoutPull() {
        return new ComposeBuild(context, dockerfile, inlineDockerfile, target, arguments, false);
    }

    /** Omits the arguments. */
    @Override
    public String toString() {
        return "ComposeBuild[" + context + "]";
    }
}
