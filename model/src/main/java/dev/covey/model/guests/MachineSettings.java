package dev.covey.model.guests;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.model.Copyable;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.guests.storage.DiskBus;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The virtual hardware of a virtual machine, apart from its size and its disks.
 *
 * @param cpuModel one of {@link #PORTABLE_CPU_MODELS}, or {@link #HOST_CPU}
 * @param bridges Linux bridges of the worker; the guest has an additional network interface on each
 * @param interfaces its network interfaces apart from those; if there are none, it has the routed one
 * @param diskBus of the disks that name no other
 * @param uuid its SMBIOS UUID; empty for one that Covey derives
 * @param noCloudInit whether it gets no cloud-init drive, so that it keeps its own configuration
 * @param restoredFrom id of the instance whose derived MAC addresses and UUID it has kept; empty if it has its own
 */
@Copyable
public record MachineSettings(
        Firmware firmware,
        String cpuModel,
        List<String> bridges,
        @Setting(byDefault = "[]") List<GuestInterface> interfaces,
        @Setting(byDefault = "\"scsi\"") DiskBus diskBus,
        @Setting(byDefault = "\"\"") String uuid,
        @Setting(byDefault = "false") boolean noCloudInit,
        @Setting(byDefault = "\"\"") String restoredFrom)
        implements MachineSettingsBuilder.With {

    /**
     * The microarchitecture levels of the x86-64 psABI, each a superset of the one before. A guest with such a model
     * runs on every worker that reaches the level.
     */
    public static final List<String> PORTABLE_CPU_MODELS =
            List.of("x86-64-v1", "x86-64-v2", "x86-64-v2-aes", "x86-64-v3", "x86-64-v4");

    /** Passes the worker's own processor through, so it migrates only to an identical one. */
    public static final String HOST_CPU = "host";

    private static final int MAX_BRIDGES = 8;
    private static final int MAX_INTERFACES = GuestInterface.LAST_SLOT - GuestInterface.FIRST_SLOT + 1;

    /** The firmware that a virtual machine boots with. */
    public enum Firmware {
        BIOS,
        UEFI
    }

    public MachineSettings {
        FieldChecks.that(
                cpuModel.equals(HOST_CPU) || PORTABLE_CPU_MODELS.contains(cpuModel),
                "cpuModel",
                "host or one of " + String.join(", ", PORTABLE_CPU_MODELS),
                cpuModel);
        bridges = bridges.stream().distinct().toList();
        FieldChecks.maxCount("bridges", bridges.size(), MAX_BRIDGES);
        bridges.forEach(
                name -> FieldChecks.that(isBridgeName(name), "bridges", "names of Linux bridges, such as vmbr0", name));
        interfaces = List.copyOf(interfaces);
        List<GuestInterface> cards = cards(interfaces, bridges);
        FieldChecks.maxCount("interfaces", cards.size(), MAX_INTERFACES);
        requireDistinct(
                cards.stream().map(GuestInterface::key),
                "cannot have two routed interfaces, or two in one bridge and VLAN without MAC addresses.");
        requireDistinct(
                cards.stream().map(GuestInterface::mac).filter(mac -> !mac.isEmpty()),
                "cannot have a MAC address twice.");
        requireDistinct(
                cards.stream().map(GuestInterface::slot).filter(slot -> slot != 0), "cannot have a slot twice.");
        uuid = uuid.toLowerCase(Locale.ROOT);
        FieldChecks.that(uuid.matches("|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"), "uuid", "a UUID", uuid);
        FieldChecks.text("restoredFrom", restoredFrom, 0, DisplayNames.MAX_LENGTH);
    }

    /** Creates the hardware of a machine that has Covey's usual devices. */
    public MachineSettings(Firmware firmware, String cpuModel, List<String> bridges) {
        this(firmware, cpuModel, bridges, List.of(), DiskBus.SCSI, "", false, "");
    }

    private static void requireDistinct(Stream<?> values, String rule) {
        List<?> all = values.toList();
        FieldChecks.require(Set.copyOf(all).size() == all.size(), "interfaces", rule);
    }

    /** Returns all network interfaces of a machine with these two settings, in order. */
    public static List<GuestInterface> cards(List<GuestInterface> interfaces, List<String> bridges) {
        return Stream.concat(
                        interfaces.isEmpty() ? Stream.of(GuestInterface.in("")) : interfaces.stream(),
                        bridges.stream().map(GuestInterface::in))
                .toList();
    }

    /** Returns all of its network interfaces, in order. */
    public List<GuestInterface> cards() {
        return cards(interfaces, bridges);
    }

    /** Returns its network interfaces that are in bridges. */
    public List<GuestInterface> bridgedCards() {
        return cards().stream().filter(card -> !card.bridge().isEmpty()).toList();
    }

    /** Returns the id from which the addresses of the instance with this id are derived. */
    public String identityFor(String instance) {
        return restoredFrom.isEmpty() ? instance : restoredFrom;
    }

    /** Returns the SMBIOS UUID of the instance with this id. */
    public String uuidFor(String instance) {
        return uuid.isEmpty() ? derivedUuid(identityFor(instance)) : uuid;
    }

    /** Returns the UUID of a machine that has been given none. */
    public static String derivedUuid(String identity) {
        return UUID.nameUUIDFromBytes(identity.getBytes(UTF_8)).toString();
    }

    /** Returns the UUID and the MAC addresses of the instance with this id. */
    public Stream<String> identifiersFor(String instance) {
        return Stream.concat(
                Stream.of(uuidFor(instance)), cards().stream().map(card -> card.macFor(identityFor(instance))));
    }

    /** Returns the hardware for a second machine, which has another UUID and other MAC addresses. */
    public MachineSettings withNewIdentity(String instance) {
        // Two interfaces in one bridge and VLAN need addresses to be told apart.
        List<GuestInterface> renewed = interfaces.stream()
                .map(card -> card.mac().isEmpty()
                        ? card
                        : card.withMac(card.withMac("").macFor(instance + card.mac())))
                .toList();
        return with().interfaces(renewed).uuid("").restoredFrom("").build();
    }

    /** Returns whether guests may join a bridge. Those of private networks are excluded. */
    public static boolean isBridgeName(String name) {
        return name.matches("(?!cvy-|podman|docker)[A-Za-z0-9][A-Za-z0-9_.-]{0,14}");
    }

    /** Returns whether a worker whose best portable model is {@code offered} can run a model. */
    public static boolean supports(String offered, String model) {
        return PORTABLE_CPU_MODELS.indexOf(offered) >= PORTABLE_CPU_MODELS.indexOf(model);
    }
}
