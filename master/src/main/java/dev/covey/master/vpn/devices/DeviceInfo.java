package dev.covey.master.vpn.devices;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Sha256Digests;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What an app says about its device. Texts are cut to 48 printable ASCII characters.
 *
 * @param id the first 16 hexadecimal digits of the SHA-256 of the header {@code X-HWID}, which itself is never stored
 * @param system such as {@code iOS 18.3}; may be empty
 * @param model may be empty
 */
public record DeviceInfo(String id, String system, String model) {
    private static final int ID_DIGITS = 16;
    private static final int MAX_TEXT = 48;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    /** Refuses a malformed id. */
    public DeviceInfo {
        FieldChecks.require(ID.matcher(id).matches(), "id", "must be 16 hexadecimal digits");
        system = printable(system);
        model = printable(model);
    }

    /** Reads the headers that Happ introduced; empty without an id. */
    public static Optional<DeviceInfo> of(ApiRequest request) {
        return request.header("X-HWID")
                .filter(id -> !id.isBlank())
                .map(id -> ofHardwareId(
                        id,
                        request.header("X-Device-OS").orElse("") + " "
                                + request.header("X-Ver-OS").orElse(""),
                        request.header("X-Device-Model").orElse("")));
    }

    /** Returns the device that sends this {@code X-HWID}. */
    public static DeviceInfo ofHardwareId(String hardwareId, String system, String model) {
        return ofSha256(Sha256Digests.hex(hardwareId.strip()), system, model);
    }

    /** Returns the device whose {@code X-HWID} has this digest, in lower-case hexadecimal. */
    public static DeviceInfo ofSha256(String digest, String system, String model) {
        return new DeviceInfo(DisplayNames.prefix(digest, ID_DIGITS), system, model);
    }

    private static String printable(String text) {
        return UNPRINTABLE.matcher(DisplayNames.prefix(text.strip(), MAX_TEXT)).replaceAll("?");
    }
}
