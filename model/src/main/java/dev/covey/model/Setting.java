package dev.covey.model;

import java.util.Optional;

/**
 * Where an instance is, and what it is given there beside its image.
 *
 * @param cloud id of the cloud whose server it is; empty for this cluster's own workers
 * @param network that it is in: its id on workers, where it may be empty for none; in a cloud its
 *     name or id
 * @param address its own in that network, on workers; it keeps it wherever it is moved to
 * @param keypair whose key can log in: its id on workers, its name in a cloud; empty for none
 * @param userData a script that runs before all else, or what cloud-init is to do; sealed as the
 *     environment is
 * @param privileges what its container may do; always the default in a cloud
 * @param cpuReporting whether a reporter is added to the user data of a server in a cloud
 */
public record Setting(
        String cloud,
        String network,
        String address,
        String keypair,
        Optional<Sealed> userData,
        ContainerPrivileges privileges,
        CpuReporting cpuReporting) {
    /** How a server reports its CPU usage. It is fixed, because new user data replaces a server. */
    public enum CpuReporting {
        NONE,
        /** A script writes it to the serial console. */
        CONSOLE
    }

    /** Runs on workers, without a network, key pair or user data. */
    public static final Setting NONE = new Setting("", "", "", "", Optional.empty());

    /** Maximum size of user data that OpenStack Nova accepts. */
    public static final int LONGEST_USER_DATA = 48 * 1024;

    private static final int LONGEST = 255;

    /** With the default privileges and no reporter. */
    public Setting(
            String cloud,
            String network,
            String address,
            String keypair,
            Optional<Sealed> userData) {
        this(
                cloud,
                network,
                address,
                keypair,
                userData,
                ContainerPrivileges.DEFAULT,
                CpuReporting.NONE);
    }

    public Setting {
        // Absent from rows that the previous version wrote.
        privileges = privileges == null ? ContainerPrivileges.DEFAULT : privileges;
        cpuReporting = cpuReporting == null ? CpuReporting.NONE : cpuReporting;
        Check.text("cloud", cloud, 0, Check.LONGEST_ID);
        Check.text("backendNetwork", network, cloud.isEmpty() ? 0 : 1, LONGEST);
        Check.text("keypair", keypair, 0, LONGEST);
        Check.that(
                address.isEmpty() || (cloud.isEmpty() && !network.isEmpty()),
                "address",
                "empty unless the instance is in a private network on the workers",
                address);
    }

    /** Returns whether the instance is a cloud server rather than a container on a worker. */
    public boolean isAbroad() {
        return !cloud.isEmpty();
    }

    /** Returns a copy with the given user data. */
    public Setting with(Sealed other) {
        return new Setting(
                cloud, network, address, keypair, Optional.of(other), privileges, cpuReporting);
    }

    /** Returns a copy with the given IP address. */
    public Setting at(String own) {
        return new Setting(cloud, network, own, keypair, userData, privileges, cpuReporting);
    }
}
