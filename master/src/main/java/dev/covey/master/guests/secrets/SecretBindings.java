package dev.covey.master.guests.secrets;

import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.SecretBinding;
import dev.covey.model.guests.SecretSpec;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Resolves the secrets that an instance or the template of an elastic cluster uses. */
public final class SecretBindings {

    private SecretBindings() {}

    /**
     * Returns the bindings after a change, in the order of their targets.
     *
     * @param changes names or ids of secrets by variable or path; empty removes one
     */
    public static List<SecretBinding> changed(
            Resources resources, List<SecretBinding> before, Map<String, Optional<String>> changes) {
        Map<String, SecretBinding> after = new TreeMap<>();
        before.forEach(each -> after.put(each.target(), each));
        changes.forEach((target, name) -> name.ifPresentOrElse(
                given -> after.put(target, bind(target, find(resources, "secrets", given))),
                () -> after.remove(target)));
        return List.copyOf(after.values());
    }

    /** Finds a secret. The refusal does not quote the name, because people give a value in its place. */
    public static Resource<SecretSpec, ?> find(Resources resources, String field, String name) {
        var found = resources.get(GuestKinds.SECRET, name).or(() -> resources.named(GuestKinds.SECRET, name));
        FieldChecks.require(
                found.isPresent(), field, "must name an existing secret, not a value. See 'covey secret list'.");
        return found.orElseThrow();
    }

    /** Returns a copy that has the present value of each of its secrets. */
    public static InstanceSpec current(Resources resources, InstanceSpec spec) {
        List<SecretBinding> current = spec.setting().secrets().stream()
                .map(old -> resources
                        .get(GuestKinds.SECRET, old.secret())
                        .map(secret -> bind(old.target(), secret))
                        .orElse(old))
                .toList();
        return spec.onWorker()
                .<InstanceSpec>map(container -> container.with(spec.setting().withSecrets(current)))
                .orElse(spec);
    }

    /** Returns the ids of the secrets that an instance or a template uses. */
    public static List<String> ids(InstanceSpec spec) {
        return spec.setting().secrets().stream().map(SecretBinding::secret).toList();
    }

    private static SecretBinding bind(String target, Resource<SecretSpec, ?> secret) {
        return new SecretBinding(
                target, secret.id(), secret.spec().version(), secret.spec().value());
    }
}
