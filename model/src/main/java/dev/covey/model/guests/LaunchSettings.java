package dev.covey.model.guests;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import dev.covey.model.Setting;
import java.util.List;
import java.util.Optional;

/**
 * The settings with which an instance is launched, apart from its image: its location, network, login and secrets.
 *
 * @param cloud id of the cloud in which it runs; empty for this cluster's own workers
 * @param network on workers, the id of its network, or empty for none; in a cloud, the network's name or id
 * @param address on workers, its address in that network, which it keeps when it moves
 * @param keypair the keypair that can log in: an id on workers, a name in a cloud; empty for none
 * @param userData a script that runs first, or a cloud-init configuration; sealed like the environment
 * @param privileges what its container may do; always the default in a cloud
 * @param cpuReporting whether a reporter is added to the user data of a server in a cloud
 * @param secrets the secrets that its container gets, in the order of their targets
 * @param process how its container's process starts
 * @param health how a member of an elastic cluster is checked from inside
 */
@Copyable
public record LaunchSettings(
        String cloud,
        String network,
        String address,
        String keypair,
        Optional<SealedSecret> userData,
        ContainerPrivileges privileges,
        CpuReporting cpuReporting,
        List<SecretBinding> secrets,
        @Setting(byDefault = "{}") ContainerProcess process,
        @Setting(byDefault = "{}") HealthCommand health)
        implements LaunchSettingsBuilder.With {
    /** How a server reports its CPU usage. It is fixed, because new user data replaces a server. */
    public enum CpuReporting {
        NONE,
        /** A script writes it to the serial console. */
        CONSOLE
    }

    /** Runs on workers, without a network, key pair or user data. */
    public static final LaunchSettings NONE = new LaunchSettings("", "", "", "", Optional.empty());

    /** Maximum size of user data that OpenStack Nova accepts. */
    public static final int MAX_USER_DATA = 48 * 1024;

    private static final int MAX_LENGTH = 255;

    /** With the default privileges and no reporter. */
    public LaunchSettings(
            String cloud, String network, String address, String keypair, Optional<SealedSecret> userData) {
        this(cloud, network, address, keypair, userData, ContainerPrivileges.DEFAULT, CpuReporting.NONE);
    }

    /** Without secrets. */
    public LaunchSettings(
            String cloud,
            String network,
            String address,
            String keypair,
            Optional<SealedSecret> userData,
            ContainerPrivileges privileges,
            CpuReporting cpuReporting) {
        this(
                cloud,
                network,
                address,
                keypair,
                userData,
                privileges,
                cpuReporting,
                List.of(),
                ContainerProcess.DEFAULT,
                HealthCommand.DEFAULT);
    }

    public LaunchSettings {
        secrets = List.copyOf(secrets);
        SecretBinding.check(secrets);
        FieldChecks.text("cloud", cloud, 0, FieldChecks.MAX_ID);
        FieldChecks.text("backendNetwork", network, cloud.isEmpty() ? 0 : 1, MAX_LENGTH);
        FieldChecks.text("keypair", keypair, 0, MAX_LENGTH);
        FieldChecks.require(
                address.isEmpty() || (cloud.isEmpty() && !network.isEmpty()),
                "address",
                "can be set only for an instance in a private network on the workers.");
    }

    /** Returns whether the instance is a cloud server rather than a container on a worker. */
    public boolean runsInCloud() {
        return !cloud.isEmpty();
    }

    /** Returns a copy with the given user data. */
    public LaunchSettings with(SealedSecret other) {
        return withUserData(Optional.of(other));
    }

    /** Returns a copy with the given IP address. */
    public LaunchSettings at(String own) {
        return withAddress(own);
    }
}
