package dev.covey.agent.platform.packages;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.cluster.nodes.ProgramSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists what a machine lacks for some work. It looks for programs, so it does not matter how they were installed. */
public final class SystemPackages {
    /**
     * A program, and the packages that provide it together with what it needs but only recommends.
     *
     * @param apt on Debian and Ubuntu
     * @param dnf on the Red Hat family
     */
    public record Requirement(String program, String apt, String dnf) {
        Requirement(String program, String packages) {
            this(program, packages, packages);
        }
    }

    private static final Path DOCKER_SOCKET = Path.of("/run/docker.sock");
    private static final Requirement NFT = new Requirement("nft", "nftables");
    /** For the daemons' sandbox. Debian 14 has moved it out of the base system. */
    private static final Requirement PIVOT = new Requirement("pivot_root", "util-linux-extra", "util-linux");

    private static final Requirement IP = new Requirement("ip", "iproute2", "iproute");
    private static final Requirement WG = new Requirement("wg", "wireguard-tools");
    private static final Requirement WG_GO = new Requirement("wireguard-go", "wireguard-go", "kernel-modules");
    private static final Requirement DNSMASQ = new Requirement("dnsmasq", "dnsmasq-base", "dnsmasq");
    private static final Requirement CONNTRACK = new Requirement("conntrack", "conntrack", "conntrack-tools");
    private static final Requirement PODMAN = new Requirement("podman", "podman netavark iptables", "podman");

    private static final Requirement INIT = new Requirement("catatonit", "catatonit", "podman");

    private SystemPackages() {}

    private static List<Requirement> of(ProgramSet set) {
        return switch (set) {
            case VPN -> List.of(NFT, PIVOT);
            case INSTANCES ->
                List.of(
                        NFT,
                        PIVOT,
                        IP,
                        PODMAN,
                        INIT,
                        WG,
                        WG_GO,
                        DNSMASQ,
                        CONNTRACK,
                        new Requirement("mkfs.xfs", "xfsprogs"));
            case BALANCER ->
                List.of(NFT, PIVOT, new Requirement("haproxy", "haproxy"), new Requirement("keepalived", "keepalived"));
            case MACHINES ->
                List.of(
                        NFT,
                        PIVOT,
                        IP,
                        new Requirement("qemu-system-x86_64", "qemu-system-x86 ovmf", "qemu-system-x86 edk2-ovmf"),
                        new Requirement("qemu-img", "qemu-utils", "qemu-img"),
                        new Requirement("genisoimage", "genisoimage"),
                        DNSMASQ,
                        CONNTRACK);
            case BACKUPS -> List.of(new Requirement("restic", "restic"));
        };
    }

    /** Returns what is missing for these sets, each once. */
    public static List<Requirement> missing(HostPrograms programs, Collection<ProgramSet> sets) {
        return sets.stream()
                .flatMap(set -> of(set).stream())
                .distinct()
                .filter(each -> !isMet(programs, each))
                .toList();
    }

    /**
     * Returns the programs of these sets whose versions matter. Docker takes the place of a Podman that is unusable.
     */
    public static List<InstalledVersion> versioned(HostPrograms programs, Collection<ProgramSet> sets) {
        return sets.stream()
                .flatMap(set -> of(set).stream())
                .flatMap(needed -> Stream.of(SupportedProgram.values())
                        .filter(each -> each.command().getFirst().equals(needed.program())))
                .map(each -> {
                    var own = new InstalledVersion(each, programs);
                    boolean replaced = each == SupportedProgram.PODMAN
                            && Files.exists(DOCKER_SOCKET)
                            && (own.version().isEmpty() || own.objection().isPresent());
                    return replaced ? new InstalledVersion(SupportedProgram.DOCKER, programs) : own;
                })
                .toList();
    }

    /** Returns a sentence with the remedy for each program of these sets that is too old. */
    public static List<String> outdated(HostPrograms programs, Collection<ProgramSet> sets) {
        return versioned(programs, sets).stream()
                .flatMap(each -> each.objection().stream())
                .toList();
    }

    /** Returns the names of missing programs, separated by commas. */
    public static String names(List<Requirement> missing) {
        return missing.stream().map(Requirement::program).collect(Collectors.joining(", "));
    }

    /** Returns whether this machine can make the tunnels of private networks. */
    public static boolean canTunnel(HostPrograms programs) {
        return Stream.of(NFT, IP, WG, WG_GO).allMatch(each -> isMet(programs, each));
    }

    private static boolean isMet(HostPrograms programs, Requirement requirement) {
        return programs.find(requirement.program()).isPresent()
                || (Set.of(PODMAN, INIT).contains(requirement) && Files.exists(DOCKER_SOCKET))
                || (requirement.equals(INIT) && Files.exists(Path.of("/usr/libexec/podman/catatonit")))
                || (requirement.equals(WG_GO) && kernelHasWireGuard(programs));
    }

    private static boolean kernelHasWireGuard(HostPrograms programs) {
        return Files.exists(Path.of("/sys/module/wireguard")) || programs.tryRun("modprobe", "-n", "-q", "wireguard");
    }
}
