package dev.covey.cli.apply;

import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * One declared resource whose fields have the API's types.
 *
 * @param fields without kind and name; a text from the environment or a file is still an {@link ExternalValues.Source}
 * @param place the file and line of the document
 * @param places the file and line of each field
 */
record ResourceManifest(DeclaredKind kind, String name, ObjectNode fields, String place, Map<String, String> places) {

    String title() {
        return kind.title(name);
    }

    String place(String field) {
        return places.getOrDefault(field, place);
    }

    @Override
    public String toString() {
        return title();
    }
}
