package dev.covey.master.command.instances;

import dev.covey.master.command.Seals;
import dev.covey.model.Check;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Sealed;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Validates and seals an instance's environment variables. Errors never include their values. */
final class Environment {

    private Environment() {}

    /**
     * Variables after some were changed.
     *
     * @param changes plain values by name; empty removes a variable
     * @param row that they are sealed for
     */
    static Map<String, Sealed> changed(
            Map<String, Sealed> before,
            Map<String, Optional<String>> changes,
            String row,
            Seals seals) {
        Map<String, Sealed> after = new HashMap<>(before);
        changes.forEach(
                (name, value) -> {
                    Check.that(
                            InstanceSpec.isText(value.orElse("")),
                            "environment." + name,
                            "a short text",
                            "another");
                    value.ifPresentOrElse(
                            text -> after.put(name, seals.seal(row, text)),
                            () -> after.remove(name));
                });
        return after;
    }
}
