package dev.covey.cli.disks;

import dev.covey.cli.api.Api;
import dev.covey.model.DisplayNames;
import dev.covey.model.ProblemException;
import dev.covey.model.guests.GuestInterface;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.MachineSettings;
import dev.covey.model.guests.storage.DiskBus;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.json.EnumNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates a Proxmox machine into the request for an instance, and says what becomes of each setting. Pure. */
public final class ProxmoxPlan {

    private static final Pattern DISK = Pattern.compile("(ide|sata|scsi|virtio)\\d{1,2}");
    private static final Pattern CARD = Pattern.compile("net(\\d{1,2})");
    private static final Pattern MAC = Pattern.compile("(?i)[0-9a-f]{2}(:[0-9a-f]{2}){5}");

    /** Proxmox has its first six cards from this PCI slot on. Linux calls them ens18 and so on. */
    private static final int FIRST_CARD_SLOT = 18;

    private static final int CARDS_WITH_SLOTS = 6;
    private static final String TOO_MANY_DISKS = "It has more disks than an instance can have on that bus.";

    /** The settings whose fate does not depend on their values, by patterns of their names. */
    private static final List<SettingVerdict> FIXED = List.of(
            new SettingVerdict("name|bios|agent|tablet|serial0|rng0", "", SettingVerdict.Outcome.KEPT, ""),
            new SettingVerdict(
                    "vmgenid|meta|digest|parent|snaptime|protection|description|tags",
                    "",
                    SettingVerdict.Outcome.CHANGED,
                    "It stays in Proxmox, whose own record it is."),
            new SettingVerdict(
                    "machine",
                    "",
                    SettingVerdict.Outcome.CHANGED,
                    "The chipset is i440FX, in the version of the worker's QEMU."),
            new SettingVerdict(
                    "vga|keyboard|spice_enhancements",
                    "",
                    SettingVerdict.Outcome.CHANGED,
                    "The display is standard VGA, over VNC."),
            new SettingVerdict(
                    "balloon|shares", "", SettingVerdict.Outcome.CHANGED, "The machine always has all of its memory."),
            new SettingVerdict(
                    "hotplug",
                    "",
                    SettingVerdict.Outcome.CHANGED,
                    "Processors, memory, disks and interfaces can be added while it runs."),
            new SettingVerdict(
                    "numa\\d*|affinity|cpulimit|cpuunits|hugepages|keephugepages|allow-ksm|smp",
                    "",
                    SettingVerdict.Outcome.CHANGED,
                    "Covey does not tune where a guest's processors and memory are."),
            new SettingVerdict(
                    "kvm|acpi|tdf|freeze|reboot|startdate|migrate_.*",
                    "",
                    SettingVerdict.Outcome.CHANGED,
                    "Covey's default applies."),
            new SettingVerdict(
                    "ci[a-z]+|ipconfig\\d+|nameserver|searchdomain|sshkeys",
                    "",
                    SettingVerdict.Outcome.CHANGED,
                    "The guest keeps what its cloud-init drive says now. Change it inside the guest from now on."),
            new SettingVerdict(
                    "unused\\d+",
                    "",
                    SettingVerdict.Outcome.REFUSED,
                    "The machine does not use this disk. 'covey volume import' can copy it."),
            new SettingVerdict(
                    "tpmstate0",
                    "",
                    SettingVerdict.Outcome.REFUSED,
                    "There is no TPM. Have the recovery key of an encrypted disk at hand."),
            new SettingVerdict(
                    "(hostpci|usb|serial|parallel|virtiofs)\\d+|ivshmem",
                    "",
                    SettingVerdict.Outcome.REFUSED,
                    "Covey passes no device or folder of a host through."),
            new SettingVerdict(
                    "args|hookscript",
                    "",
                    SettingVerdict.Outcome.REFUSED,
                    "Covey runs no scripts, and takes no options for QEMU."));

    private final ProxmoxConfig config;
    private final Map<String, String> bridges;
    private final List<SettingVerdict> verdicts = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();
    private final List<ProxmoxDisk> disks = new ArrayList<>();
    private final Map<Integer, GuestInterface> cards = new TreeMap<>();
    private final Api.CreateInstanceRequest request = new Api.CreateInstanceRequest();
    private Optional<ProxmoxDisk> firmwareVariables = Optional.empty();
    private Optional<ProxmoxDisk> cloudInitDrive = Optional.empty();

    /**
     * Makes the plan.
     *
     * @param bridges the worker's bridges by Proxmox's, where their names differ
     */
    public ProxmoxPlan(ProxmoxConfig config, Map<String, String> bridges) {
        this.config = config;
        this.bridges = bridges;
        config.settings().forEach((key, value) -> {
            try {
                evaluate(key, value);
            } catch (ProblemException | IllegalArgumentException e) {
                add(key, SettingVerdict.Outcome.REFUSED, "Its value is not valid here: " + e.getMessage());
            }
        });
        config.sections().stream()
                .filter(name -> !name.startsWith("special:"))
                .forEach(name -> verdicts.add(new SettingVerdict(
                        "[" + name + "]",
                        "",
                        SettingVerdict.Outcome.REFUSED,
                        name.equals("PENDING")
                                ? "Pending changes are left out."
                                : "A snapshot stays behind. The current data is copied.")));
        if (cards.isEmpty()) {
            verdicts.addFirst(new SettingVerdict(
                    "(no network)",
                    "",
                    SettingVerdict.Outcome.REFUSED,
                    "Every instance has an interface. This one gets Covey's routed one, which reaches the internet."));
        }
        orderDisks();
        int cpus = number(
                "vcpus",
                config.get("vcpus"),
                number("cores", config.get("cores"), 1) * number("sockets", config.get("sockets"), 1));
        request.cpuMillis(1000L * cpus)
                .memoryBytes((long) number(
                                "memory",
                                ProxmoxConfig.properties(config.get("memory"), "current")
                                        .getOrDefault("current", ""),
                                512)
                        << 20)
                .firmware(config.get("bios").equals("ovmf") ? "uefi" : "bios")
                .noCloudInit(true)
                .running(false)
                .interfaces(cards().stream()
                        .map(card -> new Api.CreateInstanceRequest.Interface()
                                .bridge(card.bridge())
                                .mac(card.mac())
                                .vlan(card.vlan())
                                .model(EnumNames.of(card.model()))
                                .slot(card.slot()))
                        .toList());
    }

    private static boolean isCount(String key, String text) {
        return text.matches(key.equals("memory") ? "[1-9][0-9]{0,7}" : "[1-9][0-9]{0,3}");
    }

    private static int number(String key, String text, int absent) {
        return isCount(key, text) ? Integer.parseInt(text) : absent;
    }

    private void evaluate(String key, String value) {
        switch (key) {
            case "cpu" -> processor(ProxmoxConfig.properties(value, "cputype"));
            case "smbios1" -> smbios(ProxmoxConfig.properties(value, ""));
            case "startup" -> startup(ProxmoxConfig.properties(value, "order"));
            case "efidisk0" -> firmwareVariables(ProxmoxConfig.properties(value, "file"));
            case "boot", "bootdisk" ->
                keptUnless(key, value.matches(".*order=net.*"), "It boots from its disk, and not from the network.");
            case "cores", "sockets", "vcpus", "memory" ->
                blockedUnless(
                        key,
                        isCount(key, ProxmoxConfig.properties(value, "current").getOrDefault("current", "")),
                        "Its setting %s is no valid number.".formatted(key));
            case "onboot" ->
                changed(
                        key,
                        ProxmoxConfig.isOn(value)
                                ? "Turn this off in Proxmox, or the original starts again beside its copy."
                                : "A running instance starts again with its worker.");
            case "ostype", "localtime" ->
                keptUnless(
                        key,
                        key.equals("ostype") ? value.startsWith("w") : ProxmoxConfig.isOn(value),
                        "The clock is in UTC, and there are no Hyper-V enlightenments. In Windows, set RealTimeIsUniversal.");
            case "scsihw" ->
                keptUnless(
                        key,
                        !value.startsWith("virtio"),
                        "The controller is virtio-scsi. Without its driver, use 'covey instance update --disk-bus sata'.");
            case "template" ->
                keptUnless(
                        key,
                        ProxmoxConfig.isOn(value),
                        "It becomes a stopped instance, which 'covey instance clone' copies.");
            case "arch" -> blockedUnless(key, value.matches("x86_64|amd64"), "Covey runs only x86-64 guests.");
            case "lock", "vmstate", "runningmachine", "runningcpu" ->
                blockedUnless(key, false, "The machine is locked or hibernated. Shut it down properly first.");
            case "rootfs" -> blockedUnless(key, false, "This is an LXC container, and no virtual machine.");
            case String _ when DISK.matcher(key).matches() -> disk(key, ProxmoxConfig.properties(value, "file"));
            case String _ when CARD.matcher(key).matches() -> card(key, ProxmoxConfig.properties(value, "model"));
            default ->
                FIXED.stream()
                        .filter(rule -> key.matches(rule.setting()))
                        .findFirst()
                        .ifPresentOrElse(
                                rule -> add(key, rule.outcome(), rule.note()),
                                () -> add(key, SettingVerdict.Outcome.REFUSED, "Covey has no such setting."));
        }
    }

    private void add(String key, SettingVerdict.Outcome outcome, String note) {
        // The password of cloud-init is a hash, which can be cracked.
        verdicts.add(new SettingVerdict(key, key.equals("cipassword") ? "(hidden)" : config.get(key), outcome, note));
    }

    private void changed(String key, String note) {
        add(key, SettingVerdict.Outcome.CHANGED, note);
    }

    private void keptUnless(String key, boolean changes, String note) {
        add(key, changes ? SettingVerdict.Outcome.CHANGED : SettingVerdict.Outcome.KEPT, changes ? note : "");
    }

    private void blockedUnless(String key, boolean possible, String why) {
        add(key, possible ? SettingVerdict.Outcome.KEPT : SettingVerdict.Outcome.REFUSED, possible ? "" : why);
        if (!possible && !obstacles.contains(why)) {
            obstacles.add(why);
        }
    }

    /** Records a setting that comes along, apart from these changes and from all but these of its properties. */
    private void keptExcept(String key, Map<String, String> properties, String keptProperties, List<String> changes) {
        List<String> lost = properties.keySet().stream()
                .filter(name -> !name.matches(keptProperties))
                .toList();
        List<String> all = new ArrayList<>(changes);
        if (!lost.isEmpty()) {
            all.add("Covey has no option %s.".formatted(String.join(", ", lost)));
        }
        // These options keep the guest from something, so their loss needs a confirmation.
        if (ProxmoxConfig.isOn(properties.get("ro"))) {
            add(key, SettingVerdict.Outcome.REFUSED, "The option ro is lost: the guest can write to its copy.");
        } else if (properties.containsKey("trunks")) {
            add(
                    key,
                    SettingVerdict.Outcome.REFUSED,
                    "The option trunks is lost: the guest gets only the VLAN of its tag, or all that its bridge passes.");
        } else {
            keptUnless(key, !all.isEmpty(), String.join(" ", all));
        }
    }

    private void processor(Map<String, String> properties) {
        String model = properties.getOrDefault("cputype", "").toLowerCase(Locale.ROOT);
        boolean known = model.equals(MachineSettings.HOST_CPU) || MachineSettings.PORTABLE_CPU_MODELS.contains(model);
        request.cpuModel(known ? model : null);
        keptExcept(
                "cpu",
                properties,
                "cputype",
                known ? List.of() : List.of("It gets the best model that all workers have."));
    }

    private void smbios(Map<String, String> properties) {
        request.uuid(
                properties.containsKey("uuid")
                        ? UUID.fromString(properties.get("uuid")).toString()
                        : null);
        keptExcept("smbios1", properties, "uuid|base64", List.of());
    }

    private void startup(Map<String, String> properties) {
        request.bootOrder(Math.clamp(
                        Long.parseLong(properties.getOrDefault("order", "0")), 0, InstanceOptions.MAX_BOOT_ORDER))
                .bootDelaySeconds(
                        Math.clamp(Long.parseLong(properties.getOrDefault("up", "0")), 0, InstanceOptions.MAX_SECONDS))
                .shutdownSeconds(Math.clamp(
                        Long.parseLong(properties.getOrDefault("down", "0")), 0, InstanceOptions.MAX_SECONDS));
        keptExcept("startup", properties, "order|up|down", List.of());
    }

    private void firmwareVariables(Map<String, String> properties) {
        if (!config.get("bios").equals("ovmf")) {
            changed("efidisk0", "A machine with a BIOS does not use it.");
        } else if (!"4m".equals(properties.get("efitype"))) {
            add(
                    "efidisk0",
                    SettingVerdict.Outcome.REFUSED,
                    "The variables of the old 2 MB firmware do not fit. You may have to choose the boot loader once, on its display.");
        } else {
            firmwareVariables = Optional.of(ProxmoxDisk.of("efidisk0", properties));
            keptUnless(
                    "efidisk0",
                    ProxmoxConfig.isOn(properties.get("pre-enrolled-keys")),
                    "The boot entries are kept, but Secure Boot is off.");
        }
    }

    private void disk(String key, Map<String, String> properties) {
        String volume = ProxmoxDisk.volume(properties);
        if (volume.matches("[A-Za-z][\\w.-]*:(\\d+/)?vm-\\d+-cloudinit(\\.\\w+)?")) {
            cloudInitDrive = Optional.of(ProxmoxDisk.of(key, properties));
            changed(key, "The cloud-init drive becomes the last disk, so that the guest keeps its identity.");
        } else if ("cdrom".equals(properties.get("media")) || volume.matches("none|cdrom")) {
            changed(key, "The CD drive is left out. 'covey instance update --image' inserts an ISO.");
        } else if (!volume.matches("[A-Za-z][\\w.-]*:[^\\s]+")) {
            add(key, SettingVerdict.Outcome.REFUSED, "It is a device of the host. 'covey volume import' can copy it.");
        } else {
            ProxmoxDisk disk = ProxmoxDisk.of(key, properties);
            if (!hasRoomOn(disk.bus())) {
                blockedUnless(key, false, TOO_MANY_DISKS);
                return;
            }
            disks.add(disk);
            keptExcept(
                    key,
                    properties,
                    "file|volume|format|size|serial|media|discard",
                    key.startsWith("ide") ? List.of("It is on SATA instead of IDE.") : List.of());
        }
    }

    private void card(String key, Map<String, String> properties) {
        int number = Integer.parseInt(key.substring("net".length()));
        // The usual form is MODEL=MAC.
        String named = properties.containsKey("model")
                ? properties.get("model")
                : properties.keySet().stream()
                        .filter(name -> !name.equals("macaddr")
                                && MAC.matcher(properties.get(name)).matches())
                        .findFirst()
                        .orElse("");
        Optional<GuestInterface.CardModel> model = Stream.of(GuestInterface.CardModel.values())
                .filter(each -> each.name().equalsIgnoreCase(named))
                .findFirst();
        String bridge = properties.getOrDefault("bridge", "");
        if (ProxmoxConfig.isOn(properties.get("link_down"))
                || (bridge.isEmpty()
                        && cards.values().stream()
                                .anyMatch(card -> card.bridge().isEmpty()))) {
            add(key, SettingVerdict.Outcome.REFUSED, "It is disconnected or in no bridge, so it is left out.");
            return;
        }
        List<String> changes = new ArrayList<>();
        if (model.isEmpty()) {
            changes.add("Its model is e1000.");
        }
        if (bridge.isEmpty() || bridges.containsKey(bridge)) {
            changes.add(
                    bridge.isEmpty()
                            ? "It is Covey's routed interface."
                            : "It is in the bridge %s.".formatted(bridges.get(bridge)));
        }
        if (ProxmoxConfig.isOn(properties.get("firewall"))) {
            changes.add("Proxmox's firewall rules do not come along.");
        }
        cards.put(
                number,
                new GuestInterface(
                        bridges.getOrDefault(bridge, bridge),
                        properties.getOrDefault("macaddr", properties.getOrDefault(named, "")),
                        Integer.parseInt(properties.getOrDefault("tag", "0")),
                        model.orElse(GuestInterface.CardModel.E1000),
                        number < CARDS_WITH_SLOTS ? FIRST_CARD_SLOT + number : 0));
        keptExcept(key, properties, "model|macaddr|bridge|tag|firewall|link_down|" + Pattern.quote(named), changes);
    }

    /** The boot disk comes first. The others keep the order in which the guest names them. */
    private void orderDisks() {
        List<String> order = new ArrayList<>(List.of(ProxmoxConfig.properties(config.get("boot"), "legacy")
                .getOrDefault("order", "")
                .split(";", -1)));
        order.add(config.get("bootdisk"));
        disks.sort(Comparator.comparing((ProxmoxDisk disk) -> disk.key().replaceAll("\\d", ""))
                .thenComparingInt(disk -> disk.key().length())
                .thenComparing(ProxmoxDisk::key));
        order.stream()
                .flatMap(key -> disks.stream().filter(disk -> disk.key().equals(key)))
                .findFirst()
                .ifPresent(boot -> {
                    disks.remove(boot);
                    disks.addFirst(boot);
                });
        if (disks.isEmpty()) {
            obstacles.add("It has no disk to boot from.");
        } else {
            cloudInitDrive.ifPresent(this::addCloudInitDrive);
        }
    }

    /**
     * Without its drive, cloud-init can take the guest for a new one, and replace its host keys and addresses. It finds
     * the drive by its label, on any bus that the guest has a driver for.
     */
    private void addCloudInitDrive(ProxmoxDisk drive) {
        DiskBus bus = disks.getFirst().bus();
        if (hasRoomOn(bus)) {
            disks.add(new ProxmoxDisk(drive.key(), drive.volume(), drive.format(), bus, "cloudinit", 0));
        } else {
            obstacles.add(TOO_MANY_DISKS);
        }
    }

    private boolean hasRoomOn(DiskBus bus) {
        return disks.size() < InstanceOptions.MAX_VOLUMES
                && disks.stream().filter(other -> other.bus() == bus).count() < bus.maxDisks();
    }

    /** Returns one verdict for each setting and each snapshot, in the order of the file. */
    public List<SettingVerdict> verdicts() {
        return List.copyOf(verdicts);
    }

    /** Returns why the machine cannot be imported at all; empty if it can. */
    public List<String> obstacles() {
        return List.copyOf(obstacles);
    }

    /** Returns the disks to copy, with the boot disk first. */
    public List<ProxmoxDisk> disks() {
        return List.copyOf(disks);
    }

    /** Returns the disk with the UEFI variables, if they can be used. */
    public Optional<ProxmoxDisk> firmwareVariables() {
        return firmwareVariables;
    }

    /** Returns its network interfaces. Without any, an instance gets the routed one. */
    public List<GuestInterface> cards() {
        return List.copyOf(cards.values());
    }

    /** Returns the name of the volume for a disk of the instance with this name. */
    public static String volumeName(String instance, ProxmoxDisk disk) {
        return DisplayNames.prefix(instance, 50) + "-" + disk.key();
    }

    /** Returns the request for a stopped instance on the volumes of {@link #volumeName}. */
    public Api.CreateInstanceRequest request(String name) {
        ProxmoxDisk root = disks.getFirst();
        return Api.CreateInstanceRequest.of(request.json().deepCopy())
                .name(name)
                .diskBus(EnumNames.of(root.bus()))
                .volumes(disks.stream()
                        .map(disk -> new Api.CreateInstanceRequest.Volume()
                                .volume(volumeName(name, disk))
                                .path(disk.equals(root) ? VolumeMount.ROOT : null)
                                .bus(disk.bus() == root.bus() ? null : EnumNames.of(disk.bus()))
                                .serial(disk.serial()))
                        .toList());
    }
}
