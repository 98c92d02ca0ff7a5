package dev.covey.master.guests.secrets;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import dev.covey.model.guests.InstanceSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Validates and seals an instance's environment variables. Errors never include their values. */
public final class SealedEnvironment {

    private SealedEnvironment() {}

    /**
     * Variables after some were changed.
     *
     * @param changes plain values by name; empty removes a variable
     * @param row that they are sealed for
     */
    public static Map<String, SealedSecret> changed(
            Map<String, SealedSecret> before, Map<String, Optional<String>> changes, String row, StoreSealer seals) {
        Map<String, SealedSecret> after = new HashMap<>(before);
        changes.forEach((name, value) -> {
            FieldChecks.require(
                    InstanceSpec.isText(value.orElse("")),
                    "environment." + name,
                    "is too long or has invalid characters.");
            Optional<SealedSecret> held = Optional.ofNullable(before.get(name));
            value.ifPresentOrElse(
                    text -> after.put(name, seals.sealUnlessHeld(row, text, held)), () -> after.remove(name));
        });
        return after;
    }
}
