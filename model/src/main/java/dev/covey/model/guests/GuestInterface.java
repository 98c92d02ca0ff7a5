package dev.covey.model.guests;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.Sha256Digests;
import java.util.HexFormat;
import java.util.Locale;

/**
 * A network interface of a virtual machine.
 *
 * @param bridge The worker's Linux bridge that it is in. Empty for the routed interface, which gets its address from
 *     Covey and serves the private network and the published ports.
 * @param mac Its MAC address; empty for one that Covey derives.
 * @param vlan The 802.1Q tag that its frames have in the bridge; 0 for none. The guest sees them untagged.
 * @param model The emulated card. All but virtio are slower, and are for guests without that driver.
 * @param slot Its PCI slot from 16 to 31, after which Linux names it, such as ens18; 0 for the first free one.
 */
public record GuestInterface(
        @Setting(byDefault = "\"\"") String bridge,
        @Setting(byDefault = "\"\"") String mac,

        @Setting(byDefault = "0", min = 0, max = GuestInterface.MAX_VLAN)
        int vlan,

        @Setting(byDefault = "\"virtio\"") CardModel model,

        @Setting(byDefault = "0", min = 0, max = GuestInterface.LAST_SLOT)
        int slot) {

    /** The first PCI slot for network cards. */
    public static final int FIRST_SLOT = 16;

    /** The last one. */
    public static final int LAST_SLOT = 31;

    /** The highest VLAN id (IEEE 802.1Q). */
    public static final int MAX_VLAN = 4094;

    /** The network cards that QEMU emulates. */
    public enum CardModel {
        VIRTIO,
        E1000,
        E1000E,
        RTL8139,
        VMXNET3
    }

    public GuestInterface {
        FieldChecks.that(
                bridge.isEmpty() || MachineSettings.isBridgeName(bridge),
                "bridge",
                "the name of a Linux bridge, such as vmbr0",
                bridge);
        mac = mac.toLowerCase(Locale.ROOT);
        // A bridge drops frames from a multicast address or from zero.
        FieldChecks.that(
                mac.matches("|(?![0:]+$)[0-9a-f][02468ace](:[0-9a-f]{2}){5}"),
                "mac",
                "a unicast MAC address, such as 52:54:00:12:34:56",
                mac);
        FieldChecks.range("vlan", vlan, 0, MAX_VLAN);
        FieldChecks.require(vlan == 0 || !bridge.isEmpty(), "vlan", "needs a bridge.");
        if (slot != 0) {
            FieldChecks.range("slot", slot, FIRST_SLOT, LAST_SLOT);
        }
    }

    /** Returns an interface without further settings; the routed one for an empty name. */
    public static GuestInterface in(String bridge) {
        return new GuestInterface(bridge, "", 0, CardModel.VIRTIO, 0);
    }

    /** Returns a copy with another MAC address. */
    public GuestInterface withMac(String other) {
        return new GuestInterface(bridge, other, vlan, model, slot);
    }

    /** Returns it as the option {@code --interface} takes it. */
    public String text() {
        return (bridge.isEmpty() ? "routed" : bridge)
                + (vlan == 0 ? "" : ",vlan=" + vlan)
                + (mac.isEmpty() ? "" : ",mac=" + mac)
                + (model == CardModel.VIRTIO ? "" : ",model=" + model.name().toLowerCase(Locale.ROOT))
                + (slot == 0 ? "" : ",slot=" + slot);
    }

    /** Returns what tells it from the other interfaces of its machine; empty for the routed one. */
    public String key() {
        return bridge.isEmpty() || (vlan == 0 && mac.isEmpty()) ? bridge : "%s/%d/%s".formatted(bridge, vlan, mac);
    }

    /** Returns its MAC address. The derived one is locally administered, and follows from the id of an instance. */
    public String macFor(String instance) {
        if (!mac.isEmpty()) {
            return mac;
        }
        byte[] digest = Sha256Digests.sha256((instance + "/" + key()).getBytes(UTF_8));
        return "02:" + HexFormat.ofDelimiter(":").formatHex(digest, 0, 5);
    }
}
