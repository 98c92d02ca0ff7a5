package dev.covey.master.vpn.imported;

import dev.covey.master.vpn.devices.DeviceInfo;
import dev.covey.model.FieldChecks;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A user to import from another panel. The name in the path is used only if the user is new.
 *
 * @param panel The panel's name or id.
 * @param id Identifies the user in the panel, in every import.
 * @param settings The fields of a new user; null for none. A repeated import writes those that differ from the last
 *     one.
 * @param upBytes The upload that the panel counts against the limit.
 * @param downBytes The download that the panel counts against the limit.
 * @param secrets Up to 64 secrets.
 * @param link How imported subscription URLs name the user.
 * @param devices The devices that the panel knows.
 */
public record ImportUserRequest(
        String panel,
        String id,
        Optional<ObjectNode> settings,
        Optional<Long> upBytes,
        Optional<Long> downBytes,
        Optional<List<ImportedSecret>> secrets,
        Optional<LinkIdentity> link,
        Optional<List<ImportedDevice>> devices) {
    /**
     * A device that has fetched the subscription.
     *
     * @param sha256 The digest of its X-HWID header, in lower-case hexadecimal.
     * @param os Its operating system.
     * @param model Its model.
     */
    public record ImportedDevice(String sha256, Optional<String> os, Optional<String> model) {
        DeviceInfo info() {
            return DeviceInfo.ofSha256(sha256, os.orElse(""), model.orElse(""));
        }
    }

    private static final long MAX_BYTES = 1L << 60;

    public ImportUserRequest {
        FieldChecks.text("id", id, 1, 256);
        FieldChecks.range("upBytes", upBytes.orElse(0L), 0, MAX_BYTES);
        FieldChecks.range("downBytes", downBytes.orElse(0L), 0, MAX_BYTES);
        FieldChecks.maxCount("secrets", secrets.map(List::size).orElse(0), ImportedSecret.MAX_PER_USER);
    }
}
