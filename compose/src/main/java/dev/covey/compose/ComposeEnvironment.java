package dev.covey.compose;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the variables that a service gives its container. */
final class ComposeEnvironment {

    private ComposeEnvironment() {}

    /** Returns the variables of {@code env_file} and {@code environment}, by name. */
    static Map<String, String> of(ComposeValue service, ComposeProject project) {
        Map<String, String> all = new TreeMap<>();
        // As in Docker, a file can refer to the variables of 'environment'.
        Map<String, String> own = assignments(service.get("environment"), new TreeMap<>());
        for (ComposeValue entry : service.get("env_file").items()) {
            boolean optional = entry.isMapping()
                    && entry.allowing("path", "required").get("required").text().equals("false");
            entry.path(entry.orEntry("path").text())
                    .filter(file -> !optional || project.source().typeOf(file) != ComposeSource.PathType.MISSING)
                    .flatMap(file -> entry.attempt(() -> entry.scope()
                            .variables()
                            .withDefaults(own)
                            .parse(file, project.text(file, ComposeVariables.MAX_LENGTH), all)))
                    .ifPresent(found -> found.forEach((name, value) -> all.put(name, project.counted(value))));
        }
        return assignments(service.get("environment"), all);
    }

    /** Adds the entries of a mapping to variables. A name without a value takes that of the project, if it has one. */
    static Map<String, String> assignments(ComposeValue mapping, Map<String, String> all) {
        mapping.entries()
                .forEach((name, value) -> (value.isSet()
                                ? Optional.of(value.text())
                                : value.scope().variables().get(name))
                        .ifPresentOrElse(text -> all.put(name, text), () -> all.remove(name)));
        return all;
    }
}
