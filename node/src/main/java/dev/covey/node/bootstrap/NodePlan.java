package dev.covey.node.bootstrap;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.net.HostLiterals;
import dev.covey.node.preflight.AddressDetector;
import dev.covey.node.preflight.PreflightChecks;
import dev.covey.node.preflight.ProvidedCertificate;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of a node that is about to be created.
 *
 * @param certificate PEM file for the console's port; absent to use a certificate from the cluster's CA
 * @param detected the settings that no option gave, which a join may adjust
 */
public record NodePlan(
        String name,
        String zone,
        List<NodeLink> links,
        String publicAddress,
        NodePorts ports,
        String listen,
        Optional<Path> certificate,
        Optional<Path> certificateKey,
        Set<Setting> detected) {

    /** A setting that has a default which depends on the machine. */
    public enum Setting {
        NAME,
        LINKS,
        PUBLIC_ADDRESS
    }

    /** Creates a plan whose settings were all given. */
    public NodePlan(
            String name,
            String zone,
            List<NodeLink> links,
            String publicAddress,
            NodePorts ports,
            String listen,
            Optional<Path> certificate,
            Optional<Path> certificateKey) {
        this(name, zone, links, publicAddress, ports, listen, certificate, certificateKey, Set.of());
    }

    /** Returns a copy with a different public address. */
    public NodePlan withPublicAddress(String address) {
        return new NodePlan(name, zone, links, address, ports, listen, certificate, certificateKey, detected);
    }

    /** Returns whether no option says how this machine is reached, and its address is private. */
    boolean mayDiscoverNat() {
        NodeLink link = links.getFirst();
        return detected.contains(Setting.LINKS) && link.local().isEmpty() && HostLiterals.isPrivate(link.address());
    }

    /** Returns a copy whose only network link advertises the address that the masters see. */
    NodePlan behindNat(String seen) {
        return new NodePlan(
                name,
                zone,
                List.of(links.getFirst().behindNat(seen)),
                detected.contains(Setting.PUBLIC_ADDRESS) ? seen : publicAddress,
                ports,
                listen,
                certificate,
                certificateKey,
                detected);
    }

    /** Returns a message for each failed preflight check. */
    public List<String> faults(Path dataDirectory, Set<NodeRole> roles, Instant now) {
        List<String> faults = new ArrayList<>(PreflightChecks.disk(dataDirectory));
        faults.addAll(PreflightChecks.ports(listen, ports, roles));
        faults.addAll(PreflightChecks.addresses(
                links.stream().map(NodeLink::interfaceAddress).toList()));
        if (roles.stream().anyMatch(NodeRole::mayVote)) {
            links.stream()
                    .filter(link -> AddressDetector.excludes(listen, link.interfaceAddress()))
                    .map(this::unheard)
                    .forEach(faults::add);
        }
        faults.addAll(PreflightChecks.clock(now));
        faults.addAll(certificateFaults(certificate, certificateKey, publicAddress, now));
        return faults;
    }

    private String unheard(NodeLink link) {
        return "--link%d is %s and --listen is %s, so other nodes could not connect. Leave one of the two out."
                .formatted(link.number(), link.interfaceAddress(), listen);
    }

    /** Returns a message for each problem with a user-supplied console certificate. */
    public static List<String> certificateFaults(
            Optional<Path> certificate, Optional<Path> key, String publicAddress, Instant now) {
        if (certificate.isPresent() != key.isPresent()) {
            return List.of("--tls-cert and --tls-key only work together. Give both.");
        }
        return certificate
                .map(file -> ProvidedCertificate.faults(file, key.orElseThrow(), publicAddress, now))
                .orElse(List.of());
    }

    /** Throws an error that lists all failures, if there are any. */
    public static void check(List<String> faults) {
        if (!faults.isEmpty()) {
            throw new ProblemException(new Problem.Conflict("preflight_failed", String.join("\n", faults)));
        }
    }

    /** Returns what was concluded about the addresses, and who cannot reach them. */
    public List<String> warnings() {
        if (HostLiterals.isLoopback(listen)) {
            return List.of("With --listen %s only nodes on this machine can reach this one.".formatted(listen));
        }
        List<String> notes = new ArrayList<>();
        for (NodeLink link : links) {
            link.local()
                    .ifPresent(local -> notes.add(
                            "This machine is behind NAT: link%d advertises %s, and nodes in its private network use %s."
                                    .formatted(link.number(), link.address(), local)));
        }
        if (HostLiterals.isLoopback(publicAddress) && detected.contains(Setting.LINKS)) {
            notes.add(
                    "This machine has no network address, so the node uses %s and no other machine can reach it. Once it has one, 'covey doctor' shows how to switch."
                            .formatted(publicAddress));
        } else if (HostLiterals.isPrivate(publicAddress)
                && links.getFirst().local().isEmpty()) {
            notes.add("The address %s is private: only machines on the same network can reach it."
                            .formatted(publicAddress)
                    + " Set --public-address if users or nodes connect from elsewhere.");
        }
        return List.copyOf(notes);
    }
}
