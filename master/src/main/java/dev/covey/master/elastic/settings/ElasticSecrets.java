package dev.covey.master.elastic.settings;

import dev.covey.master.guests.instances.InstanceAccessInput;
import dev.covey.master.guests.secrets.SealedEnvironment;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.SealedSecret;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.SecretBinding;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Changes to the secret settings of an elastic cluster's instances. {@code toString} omits them.
 *
 * @param environment plain values by name, for instances on workers; empty removes a variable
 * @param userData a script, or cloud-init configuration; absent if it stays, empty for none
 * @param references names or ids of secrets by variable or path; empty removes one
 */
public record ElasticSecrets(
        Map<String, Optional<String>> environment,
        Optional<String> userData,
        Map<String, Optional<String>> references) {

    /** The secrets in sealed form. */
    public record SealedSecrets(
            Map<String, SealedSecret> environment, Optional<SealedSecret> userData, List<SecretBinding> bindings) {}

    /** Leaves the references to secrets as they are. */
    public ElasticSecrets(Map<String, Optional<String>> environment, Optional<String> userData) {
        this(environment, userData, Map.of());
    }

    public ElasticSecrets {
        environment = Map.copyOf(environment);
        references = Map.copyOf(references);
        InstanceAccessInput.userData(userData.orElse(""));
    }

    public boolean isEmpty() {
        return environment.isEmpty() && userData.isEmpty() && references.isEmpty();
    }

    /**
     * Returns the sealed secrets after the change.
     *
     * @param before the current instance template, if any
     * @param row the cluster's row, for which they are sealed
     */
    public SealedSecrets after(Resources resources, Optional<InstanceSpec> before, String row, StoreSealer seals) {
        Optional<SealedSecret> was = before.flatMap(b -> b.setting().userData());
        return new SealedSecrets(
                SealedEnvironment.changed(
                        before.flatMap(InstanceSpec::onWorker)
                                .map(WorkerInstanceSpec::environment)
                                .orElse(Map.of()),
                        environment,
                        row,
                        seals),
                userData.isEmpty()
                        ? was
                        : userData.filter(text -> !text.isEmpty()).map(text -> seals.sealUnlessHeld(row, text, was)),
                SecretBindings.changed(
                        resources, before.map(b -> b.setting().secrets()).orElse(List.of()), references));
    }

    @Override
    public String toString() {
        return "ElasticSecrets";
    }
}
