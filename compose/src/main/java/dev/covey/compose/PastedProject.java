package dev.covey.compose;

import dev.covey.model.elastic.ProjectOrigin;
import dev.covey.model.json.Json;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A project that consists of one Compose file and its {@code .env}, as they are pasted into the console.
 *
 * @param variables the text of {@code .env}
 * @param kept the variables of the last deploy. A name without a value in {@code .env} takes its value from them
 * @param hostFolders whether a path stands for a folder of a worker
 */
public record PastedProject(String compose, String variables, Map<String, String> kept, Predicate<Path> hostFolders)
        implements ComposeSource {

    private static final Path FILE = Path.of("/project/compose.yaml");

    public PastedProject {
        kept = new HashMap<>(kept);
        kept.keySet().retainAll(ComposeVariables.namesWithoutValue(variables));
    }

    /** Creates one for a cluster without host folders. */
    public PastedProject(String compose, String variables, Map<String, String> kept) {
        this(compose, variables, kept, _ -> false);
    }

    /** Translates it into the project with this name. */
    public ComposeProject.Translation translate(String name) {
        return ComposeProject.translate(this, List.of(FILE), Optional.of(name));
    }

    /** Returns what a translation without errors was made from, with all variables, because env_file may name them. */
    public ProjectOrigin origin() {
        return ProjectOrigin.of(
                List.of(new ProjectOrigin.ComposeFile("compose.yaml", compose)),
                new ComposeVariables(this::variable, (_, _) -> {}).parse(FILE.resolveSibling(".env"), variables));
    }

    private Optional<String> find(Path path) {
        return Optional.ofNullable(
                Map.of(FILE, compose, FILE.resolveSibling(".env"), variables).get(path));
    }

    @Override
    public Optional<String> variable(String name) {
        return Optional.ofNullable(kept.get(name));
    }

    @Override
    public PathType typeOf(Path path) {
        return find(path).isPresent() ? PathType.FILE : PathType.MISSING;
    }

    @Override
    public Optional<String> text(Path file, int maxBytes) {
        return Optional.of(find(file).orElseThrow(PastedProject::noFiles))
                .filter(text -> Json.utf8(text).length <= maxBytes);
    }

    @Override
    public String archive(Path path, ArchiveUse use) {
        throw noFiles();
    }

    @Override
    public String archive(String text) {
        throw noFiles();
    }

    @Override
    public boolean hasVolume(String project, String key) {
        return false;
    }

    @Override
    public boolean isHostFolder(String project, Path path) {
        return hostFolders.test(path);
    }

    private static ComposeException noFiles() {
        return new ComposeException("A pasted project has no further files. Deploy it with 'covey project deploy'.");
    }

    /** Omits the texts, which may hold secret values. */
    @Override
    public String toString() {
        return "PastedProject[redacted]";
    }
}
