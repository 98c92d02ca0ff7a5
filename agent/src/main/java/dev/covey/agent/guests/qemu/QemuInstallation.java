package dev.covey.agent.guests.qemu;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.MachineSettings;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Describes the QEMU that is installed on this worker, and its capabilities.
 *
 * @param version such as {@code 7.2}
 * @param accelerator {@code kvm} where it works, else {@code tcg}, which emulates the processor
 * @param cpuModel the best portable model
 * @param hostCpu a digest of the processor's features
 * @param vendor which a guest sees with any model
 * @param protections those of {@link #PROTECTIONS} that the processor has
 */
record QemuInstallation(
        Path program,
        String version,
        String accelerator,
        String cpuModel,
        String hostCpu,
        String vendor,
        List<String> protections) {

    static final String PROGRAM = "qemu-system-x86_64";

    static final Path UEFI_CODE = Path.of("/usr/share/OVMF/OVMF_CODE_4M.fd");
    static final Path UEFI_VARIABLES = Path.of("/usr/share/OVMF/OVMF_VARS_4M.fd");

    /** What each portable model adds to the one before; the first is QEMU's {@code qemu64}. */
    private static final List<String> FEATURES = List.of(
            "",
            "popcnt pni sse4.1 sse4.2 ssse3",
            "aes pclmulqdq",
            // Linux does not boot in QEMU 7.2's emulation with xsave but without xsaveopt.
            "avx avx2 bmi1 bmi2 f16c fma abm movbe xsave xsaveopt",
            "avx512f avx512bw avx512cd avx512dq avx512vl");

    /**
     * What a guest needs to protect itself from Spectre and MDS, and from Meltdown at a bearable cost. Every server
     * processor of a vendor has these with current microcode, so they rarely stand in the way of a migration.
     */
    private static final Map<String, List<String>> PROTECTIONS = Map.of(
            "GenuineIntel", List.of("md-clear", "pcid", "spec-ctrl", "ssbd"),
            "AuthenticAMD", List.of("ibpb", "virt-ssbd"));

    private static final String PROBE = """
            {"execute": "qmp_capabilities"}
            {"execute": "query-cpu-model-expansion", "id": "cpu",
             "arguments": {"type": "static", "model": {"name": "max"}}}
            {"execute": "quit"}
            """;

    /** Asks QEMU what it can do, with KVM if that works. Takes some tenths of a second. */
    static QemuInstallation probe(HostPrograms programs) throws IOException {
        // Some virtual servers have the device without being able to run ordinary guests.
        if (Files.exists(Path.of("/dev/kvm"))
                && Pattern.compile("\\b(vmx|svm)\\b")
                        .matcher(Files.readString(Path.of("/proc/cpuinfo")))
                        .find()) {
            try {
                return probe(programs, "kvm");
            } catch (IOException e) {
                return probe(programs, "tcg");
            }
        }
        return probe(programs, "tcg");
    }

    private static QemuInstallation probe(HostPrograms programs, String accelerator) throws IOException {
        List<JsonNode> answers = programs.pipe(
                        PROBE,
                        PROGRAM,
                        "-nodefaults",
                        "-machine",
                        "none",
                        "-accel",
                        accelerator,
                        "-display",
                        "none",
                        "-qmp",
                        "stdio")
                .lines()
                .filter(line -> line.startsWith("{"))
                .map(line -> Json.readTree(Json.utf8(line)))
                .toList();
        JsonNode features = answers.stream()
                .filter(answer -> answer.has("id") && answer.has("return"))
                .findFirst()
                .orElseThrow(() -> new IOException("QEMU does not list its processor features."))
                .at("/return/model/props");
        JsonNode version = answers.getFirst().at("/QMP/version/qemu");
        return of(
                programs.find(PROGRAM).orElseThrow(),
                version.path("major").asInt(0) + "." + version.path("minor").asInt(0),
                accelerator,
                features);
    }

    /** Takes the properties of the best processor that QEMU can give a guest here. */
    static QemuInstallation of(Path program, String version, String accelerator, JsonNode features) {
        int level = 0;
        while (level + 1 < FEATURES.size()
                && Stream.of(FEATURES.get(level + 1).split(" "))
                        .allMatch(feature -> features.path(feature).asBoolean(false))) {
            level++;
        }
        String vendor = features.path("vendor").asString("");
        return new QemuInstallation(
                program,
                version,
                accelerator,
                MachineSettings.PORTABLE_CPU_MODELS.get(level),
                Sha256Digests.hex(Json.bytes(features)),
                vendor,
                PROTECTIONS.getOrDefault(vendor, List.of()).stream()
                        .filter(feature -> features.path(feature).asBoolean(false))
                        .toList());
    }

    /** The i440FX chipset accepts hot-plugged devices without slots that were reserved for them. */
    String machineType() {
        return "pc-i440fx-" + version;
    }

    /** A memory module cannot have the odd size that keeps emulation from missing writes. */
    boolean missesWritesToModules() {
        return accelerator.equals("tcg") && Integer.parseInt(version.substring(0, version.indexOf('.'))) < 9;
    }

    static boolean hasUefi() {
        return Files.exists(UEFI_CODE) && Files.exists(UEFI_VARIABLES);
    }

    /** Returns why a running machine cannot continue under this installation. */
    Optional<String> incompatibility(VirtualHardware.BootSettings boot) {
        if (!boot.accelerator().equals(accelerator)) {
            return Optional.of("The guest runs with accelerator %s, but the target has %s."
                    .formatted(boot.accelerator(), accelerator));
        }
        if (!protections.containsAll(boot.protections())) {
            return Optional.of(
                    "The guest uses the processor features %s, which the target lacks. Stop the guest to move it."
                            .formatted(String.join(", ", boot.protections())));
        }
        if (!MachineSettings.supports(cpuModel, boot.cpuModel())
                || (boot.hasHostModel() && !boot.hostCpu().equals(hostCpu))) {
            return Optional.of(
                    "The guest runs with processor model %s, which the target cannot provide. Restart it with '--cpu-model %s'."
                            .formatted(boot.cpuModel(), cpuModel));
        }
        return Optional.empty();
    }

    /**
     * Under emulation, QEMU before 9.0 misses writes during a migration if the memory's size is a multiple of 256 KiB,
     * and the guest crashes on the target (fixed by "physmem: Fix migration dirty bitmap coherency with TCG memory
     * access"). Any other size takes a correct path.
     */
    private static String memory(VirtualHardware.BootSettings boot) {
        long extraKibibytes = boot.accelerator().equals("tcg") ? 64 : 0;
        return "-m %dK,slots=%d,maxmem=%dK"
                .formatted(
                        (boot.memoryBytes() >> 20 << 10) + extraKibibytes,
                        VirtualHardware.MEMORY_SLOTS,
                        (boot.maxMemoryBytes() >> 20 << 10) + extraKibibytes);
    }

    /** Returns QEMU's arguments for a paused machine without disks and network interfaces. */
    static List<String> arguments(String instance, VirtualHardware hardware, boolean incoming) {
        VirtualHardware.BootSettings boot = hardware.boot();
        List<String> words = new ArrayList<>();
        Consumer<String> add = option -> words.addAll(List.of(option.split(" ")));
        add.accept("-nodefaults -no-user-config -S -no-shutdown -name covey-%s -uuid %s"
                .formatted(instance, boot.uuid().orElse(MachineSettings.derivedUuid(instance))));
        add.accept("-sandbox on,obsolete=deny,elevateprivileges=deny,spawn=deny,resourcecontrol=deny");
        add.accept("-machine %s -accel %s -cpu %s".formatted(boot.machineType(), boot.accelerator(), cpu(boot)));
        add.accept((boot.oneSocket() ? "-smp %d,sockets=1,cores=%2$d" : "-smp %d,sockets=%2$d,cores=1")
                .concat(",threads=1,maxcpus=%2$d")
                .formatted(boot.cpus(), boot.maxCpus()));
        add.accept(memory(boot));
        add.accept("-rtc base=utc,driftfix=slew -device VGA,addr=2 -vnc unix:vnc.sock");
        add.accept("-device virtio-scsi-pci,id=scsi,addr=3 -device virtio-serial-pci,addr=4");
        add.accept("-device virtio-rng-pci,addr=5 -device piix3-usb-uhci,addr=6 -device usb-tablet");
        add.accept("-device pvpanic -action panic=pause");
        add.accept("-qmp unix:qmp.sock,server=on,wait=off -qmp unix:files.sock,server=on,wait=off");
        add.accept("-chardev"
                + " socket,id=serial,path=serial.sock,server=on,wait=off,logfile=serial.log,logappend=on"
                + " -serial chardev:serial");
        add.accept("-chardev socket,id=agent,path=agent.sock,server=on,wait=off");
        add.accept("-device virtserialport,chardev=agent,name=org.qemu.guest_agent.0");
        if (boot.uefi()) {
            add.accept("-drive if=pflash,format=raw,readonly=on,file=" + UEFI_CODE);
            add.accept("-drive if=pflash,format=raw,file=" + QemuMachine.UEFI_VARIABLES);
        }
        MachineDevices.sataOptions(hardware).forEach(add);
        if (incoming) {
            add.accept("-incoming defer");
        }
        return words;
    }

    /** With {@code enforce}, QEMU refuses to start rather than leave a feature out. */
    private static String cpu(VirtualHardware.BootSettings boot) {
        if (boot.hasHostModel()) {
            return boot.accelerator().equals("kvm") ? "host" : "max";
        }
        int level = MachineSettings.PORTABLE_CPU_MODELS.indexOf(boot.cpuModel());
        return Stream.concat(
                        FEATURES.subList(1, level + 1).stream().flatMap(names -> Stream.of(names.split(" "))),
                        boot.protections().stream())
                .map(name -> "," + name + "=on")
                .collect(Collectors.joining("", "qemu64,enforce=on,svm=off", ""));
    }
}
