package dev.covey.master.command.instances;

import dev.covey.master.command.Seals;
import dev.covey.model.ContainerSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Sealed;
import java.util.Map;
import java.util.Optional;

/**
 * Changes of what the instances of an elastic cluster get and nobody else may read. Prints none of
 * it.
 *
 * @param environment plain values by name, for instances on workers; empty takes a variable away
 * @param userData a script, or what cloud-init is to do; absent if it stays, empty for none
 */
public record ElasticSecrets(Map<String, Optional<String>> environment, Optional<String> userData) {

    /** The same as the store keeps it. */
    record Kept(Map<String, Sealed> environment, Optional<Sealed> userData) {}

    public ElasticSecrets {
        environment = Map.copyOf(environment);
        Given.userData(userData.orElse(""));
    }

    /**
     * What there is after the change.
     *
     * @param before what instances are made of so far, if there are any
     * @param row of the cluster, for which it is sealed
     */
    Kept after(Optional<InstanceSpec> before, String row, Seals seals) {
        Optional<Sealed> was = before.flatMap(b -> b.setting().userData());
        return new Kept(
                Environment.changed(
                        before.flatMap(InstanceSpec::container)
                                .map(ContainerSpec::environment)
                                .orElse(Map.of()),
                        environment,
                        row,
                        seals),
                userData.isEmpty()
                        ? was
                        : userData.filter(text -> !text.isEmpty())
                                .map(text -> seals.seal(row, text)));
    }

    @Override
    public String toString() {
        return "ElasticSecrets";
    }
}
