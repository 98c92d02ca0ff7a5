package dev.covey.agent.guests.qemu;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.NetworkNames;
import dev.covey.model.json.Json;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Builds the CD from which cloud-init's NoCloud data source configures a guest. */
final class CloudInitSeed {

    private CloudInitSeed() {}

    /** Returns a digest of all that the CD says; empty if the machine gets none. */
    static String digest(InstanceItem instance) {
        return instance.getMachine().getNoCloudInit()
                ? ""
                : Sha256Digests.hex(metadata(instance) + instance.getUserData());
    }

    /** cloud-init installs keys and runs user data once for each instance id, so it covers both. */
    private static String metadata(InstanceItem instance) {
        String id = "%s-%.8s"
                .formatted(
                        instance.getId(),
                        Sha256Digests.hex(instance.getAuthorizedKey() + "\n" + instance.getUserData()));
        return "instance-id: %s\nlocal-hostname: %s\npublic-keys: %s\n"
                .formatted(
                        id,
                        Json.text(NetworkNames.host(instance.getName())),
                        Json.text(instance.getAuthorizedKey().lines().toList()));
    }

    /** Writes the CD's image. */
    static void write(InstanceItem instance, Path iso, HostPrograms programs) throws IOException {
        Path metadata = iso.resolveSibling("meta-data");
        Path userData = iso.resolveSibling("user-data");
        try {
            SecretFile.write(metadata, metadata(instance));
            SecretFile.write(
                    userData, instance.getUserData().isEmpty() ? "#cloud-config\n{}\n" : instance.getUserData());
            programs.output(
                    "genisoimage",
                    "-quiet",
                    "-volid",
                    "cidata",
                    "-joliet",
                    "-rock",
                    "-no-pad",
                    "-output",
                    iso.toString(),
                    metadata.toString(),
                    userData.toString());
        } finally {
            Files.deleteIfExists(metadata);
            Files.deleteIfExists(userData);
        }
    }
}
