package dev.covey.master.guests.instances;

import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.SealedSecret;
import dev.covey.model.Setting;
import dev.covey.model.Type;
import dev.covey.model.ValueFormat;
import dev.covey.model.guests.ContainerPrivileges;
import dev.covey.model.guests.ContainerProcess;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings with which instances start. Standalone instances and elastic clusters share them.
 *
 * @param backendNetwork The network to attach to. Empty stands for none, and in a cloud for the cloud's default
 *     network.
 * @param keypair The keypair that can log in as root; empty for none.
 * @param command What a container runs; empty for its image's command.
 * @param environment Variables of a container; null removes one.
 * @param secrets Names of secrets by the variable or the absolute file path that holds them in a container; null
 *     removes one.
 * @param userData A start-up script if it begins with #!, otherwise configuration for cloud-init; empty for none.
 */
@Copyable
public record LaunchInput(
        @Setting(byDefault = "\"\"", option = "--network", label = "NETWORK")
        String backendNetwork,

        @Setting(byDefault = "\"\"", label = "KEYPAIR") String keypair,
        @FlattenedFields ContainerPrivileges privileges,
        @FlattenedFields ContainerProcess process,

        @Setting(byDefault = "[]", option = Setting.NO_OPTION)
        List<String> command,

        @Setting(writeOnly = true, option = Setting.NO_OPTION)
        Map<String, Optional<String>> environment,

        @Setting(writeOnly = true, option = Setting.NO_OPTION)
        Map<String, Optional<String>> secrets,

        @Setting(writeOnly = true, format = ValueFormat.FILE)
        Optional<String> userData)
        implements LaunchInputBuilder.With {
    public LaunchInput {
        int bytes = userData.orElse("").getBytes(StandardCharsets.UTF_8).length;
        FieldChecks.require(bytes <= LaunchSettings.MAX_USER_DATA, "userData", "must be at most 48 KiB.");
    }

    /** Returns the settings of an instance, or of an elastic cluster's template. */
    public static LaunchInput of(InstanceSpec spec) {
        LaunchSettings setting = spec.setting();
        List<String> command = spec.onWorker().map(WorkerInstanceSpec::command).orElse(List.of());
        return new LaunchInput(
                setting.network(),
                setting.keypair(),
                setting.privileges(),
                setting.process(),
                command,
                Map.of(),
                Map.of(),
                Optional.empty());
    }

    /**
     * Returns the stored launch settings after this change, for an instance on a worker. A new network leaves the
     * instance without an address.
     *
     * @param row the row for which the user data is sealed
     */
    public LaunchSettings onWorker(LaunchSettings old, Resources resources, String row, StoreSealer seals) {
        String network = idOf(GuestKinds.NETWORK, backendNetwork, old.network(), resources);
        return old.with()
                .network(network)
                .address(network.equals(old.network()) ? old.address() : "")
                .keypair(idOf(GuestKinds.KEYPAIR, keypair, old.keypair(), resources))
                .userData(sealedUserData(old, row, seals))
                .privileges(privileges)
                .process(process)
                .secrets(SecretBindings.changed(resources, old.secrets(), secrets))
                .build();
    }

    /** Returns the user data after this change, sealed for a row. */
    public Optional<SealedSecret> sealedUserData(LaunchSettings old, String row, StoreSealer seals) {
        return userData.isEmpty()
                ? old.userData()
                : userData.filter(text -> !text.isEmpty()).map(text -> seals.sealUnlessHeld(row, text, old.userData()));
    }

    private static String idOf(Type<?, ?> type, String name, String present, Resources resources) {
        return name.isEmpty() || name.equals(present)
                ? name
                : resources.find(type, name).id();
    }

    /** Omits the environment and the user data. */
    @Override
    public String toString() {
        return "LaunchInput[redacted]";
    }
}
