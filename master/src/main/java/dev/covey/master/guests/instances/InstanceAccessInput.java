package dev.covey.master.guests.instances;

import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import dev.covey.model.guests.ContainerPrivileges;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/**
 * The network and keypair requested for an instance on a worker.
 *
 * @param network id or name; empty for none
 * @param keypair id or name; empty for none
 */
public record InstanceAccessInput(String network, String keypair, ContainerPrivileges privileges) {

    /** Resolves the names to ids; no address is assigned yet. */
    public LaunchSettings setting(Resources resources, Optional<SealedSecret> userData) {
        return new LaunchSettings(
                "",
                network.isEmpty()
                        ? ""
                        : resources.find(GuestKinds.NETWORK, network).id(),
                "",
                keypair.isEmpty()
                        ? ""
                        : resources.find(GuestKinds.KEYPAIR, keypair).id(),
                userData,
                privileges,
                LaunchSettings.CpuReporting.NONE);
    }

    /** Enforces the clouds' size limit on all user data. */
    public static void userData(String text) {
        int bytes = text.getBytes(java.nio.charset.StandardCharsets.UTF_8).length;
        FieldChecks.require(bytes <= LaunchSettings.MAX_USER_DATA, "userData", "must be at most 48 KiB.");
    }
}
