package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Where an engine keeps its data. The two are the same, except with Docker's containerd store, the default since 29.
 *
 * @param volumes has the engine's own volumes
 * @param layers has images, and what containers write
 */
record EngineDirectories(Path volumes, Path layers) {

    private static final Pattern ROOT = Pattern.compile("(?m)^root = ['\"](/.*)['\"]$");

    /** Goes by a volume's path, because /info has the side effect that {@link DockerConnection#isPodman} describes. */
    static EngineDirectories of(DockerConnection engine, HostPrograms programs) throws IOException {
        JsonNode volume =
                engine.request("POST", "/volumes/create").body(Map.of()).json();
        engine.request("DELETE", "/volumes/" + volume.required("Name").asString())
                .send();
        Path root =
                Path.of(volume.required("Mountpoint").asString(), "../../..").normalize();
        return engine.isPodman()
                ? new EngineDirectories(root, root)
                : ofDocker(root, engine.request("GET", "/info").json(), programs);
    }

    static EngineDirectories ofDocker(Path root, JsonNode info, HostPrograms programs) throws IOException {
        // A containerd that Docker has started itself keeps its data below Docker's.
        if (!info.path("DriverStatus").toString().contains("io.containerd.snapshotter")
                || Files.isDirectory(root.resolve("containerd/daemon"))
                || programs.find("containerd").isEmpty()) {
            return new EngineDirectories(root, root);
        }
        Optional<Path> configured = ROOT.matcher(programs.output("containerd", "config", "dump"))
                .results()
                .findFirst()
                .map(found -> Path.of(found.group(1)));
        return new EngineDirectories(root, configured.orElse(root));
    }
}
