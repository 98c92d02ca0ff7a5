package dev.covey.model.elastic;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a project's definition was made from. It is kept so that people can read it and deploy it again, and has no
 * effect on the services.
 *
 * @param files The Compose files. Each overrides those before it.
 * @param variables The values of their variables. The API never returns them.
 */
public record ProjectOrigin(List<ComposeFile> files, ObjectNode variables) {
    private static final int MAX_CHARACTERS = 64 << 10;

    /**
     * One Compose file.
     *
     * @param name Its name without the directory.
     * @param text Its content, with references to variables in place of their values.
     */
    public record ComposeFile(String name, String text) {
        /** Omits the text. */
        @Override
        public String toString() {
            return "ComposeFile[" + name + "]";
        }
    }

    /** Creates one from the values of variables by their names. */
    public static ProjectOrigin of(List<ComposeFile> files, Map<String, String> variables) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        new TreeMap<>(variables).forEach(object::put);
        return new ProjectOrigin(files, object);
    }

    /** Returns the values of the variables, sorted by their names. */
    public Map<String, String> values() {
        Map<String, String> values = new TreeMap<>();
        variables.forEachEntry((name, value) -> values.put(name, value.asString("")));
        return values;
    }

    /** Returns it if it is small enough to be kept with each version. */
    public Optional<ProjectOrigin> ifSmall() {
        long length = variables.toString().length()
                + files.stream()
                        .mapToLong(file -> file.name.length() + file.text.length())
                        .sum();
        return Optional.of(this).filter(_ -> length <= MAX_CHARACTERS);
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return "ProjectOrigin" + files;
    }
}
