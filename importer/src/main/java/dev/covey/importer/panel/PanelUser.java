package dev.covey.importer.panel;

import dev.covey.importer.database.SourceRow;
import dev.covey.model.DisplayNames;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * One person in a panel.
 *
 * @param id stays the same from one import to the next; no secret
 * @param owner the name of the reseller who manages the user; empty for none
 * @param telegramId 0 for none
 * @param secrets at least one for each inbound that the user may use
 */
public record PanelUser(
        String id,
        String name,
        boolean enabled,
        String note,
        String owner,
        long telegramId,
        Traffic traffic,
        Term term,
        Devices devices,
        Link link,
        List<Secret> secrets,
        List<ImportNote> notes) {
    public PanelUser {
        id = DisplayNames.sanitized(id).equals(id) ? id : Sha256Digests.hex(id);
    }

    /**
     * The data limit, 0 for none, and what counts against it.
     *
     * @param reset in the notation of the user's setting, such as {@code 30d}; empty for never
     * @param resetAnchor the start of one period
     */
    public record Traffic(long limitBytes, long upBytes, long downBytes, String reset, Optional<Instant> resetAnchor) {
        boolean isUsedUp() {
            return limitBytes > 0 && upBytes + downBytes >= limitBytes;
        }
    }

    /**
     * How long the account lasts.
     *
     * @param holdSeconds its duration from the first use; 0 unless it is on hold
     * @param holdUntil when that duration starts at the latest
     */
    public record Term(Optional<Instant> expiresAt, long holdSeconds, Optional<Instant> holdUntil) {
        static Term until(Optional<Instant> expiresAt) {
            return new Term(expiresAt, 0, Optional.empty());
        }
    }

    /** The limits of devices and of simultaneous addresses, 0 for none, and the registered devices. */
    public record Devices(long limit, long addressLimit, List<Device> known) {
        static final Devices ANY = new Devices(0, 0, List.of());
    }

    /** A registered device, by the hexadecimal SHA-256 of its {@code X-HWID}. */
    public record Device(String sha256, String os, String model) {
        static Device of(SourceRow row, String osColumn) {
            String digest = HexFormat.of().formatHex(Sha256Digests.sha256(Json.utf8(row.text("hwid"))));
            return new Device(digest, row.text(osColumn), row.text("device_model"));
        }
    }

    /**
     * What identifies the user in a subscription URL, besides the name.
     *
     * @param token the stored token; empty for none
     * @param number the id in signed tokens; 0 for none
     * @param notBefore signed tokens from before this are refused
     */
    public record Link(String token, long number, Optional<Instant> notBefore) {
        /** Omits the token. */
        @Override
        public String toString() {
            return "Link[" + number + "]";
        }
    }

    /**
     * A login to one inbound.
     *
     * @param inbound its {@link PanelInbound#id}
     * @param value a UUID, a password or a Shadowsocks 2022 key
     * @param method the cipher of Shadowsocks; otherwise empty
     */
    public record Secret(String inbound, String value, boolean vision, String method) {
        /** Omits the value. */
        @Override
        public String toString() {
            return "Secret[" + inbound + "]";
        }
    }
}
