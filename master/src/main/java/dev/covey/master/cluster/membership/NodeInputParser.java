package dev.covey.master.cluster.membership;

import dev.covey.master.platform.http.IntRange;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeRole;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses SSH credentials, network links and node roles from API requests. */
public final class NodeInputParser {

    private static final int SSH = 22;

    private NodeInputParser() {}

    public static ServerProvisioner.Access access(SshServerRequest server) {
        ServerProvisioner.Access access = new ServerProvisioner.Access(
                server.host(),
                server.port().orElse(SSH),
                server.user().orElse("root"),
                server.password(),
                server.privateKey(),
                server.hostKey());
        FieldChecks.host("server.host", access.host());
        FieldChecks.that(
                access.user().matches("[a-z_][a-zA-Z0-9._-]{0,31}"), "server.user", "a user name", access.user());
        boolean one = access.password().isPresent() != access.privateKey().isPresent();
        FieldChecks.require(one, "server", "requires either a password or a private key, not both.");
        access.hostKey()
                .ifPresent(key -> FieldChecks.that(
                        key.matches("SHA256:[A-Za-z0-9+/]{43}=?"),
                        "server.hostKey",
                        "SHA256: and 43 characters of base64",
                        key));
        return access;
    }

    /** The network links of a node. */
    public static List<NodeLink> links(List<NodeLinkRequest> links) {
        return links.stream().map(NodeInputParser::link).toList();
    }

    private static NodeLink link(NodeLinkRequest body) {
        NodeLink link = new NodeLink(
                body.number().orElseThrow(NodeInputParser::noNumber),
                body.address(),
                body.priority().orElse(0),
                body.local(),
                body.ipv6());
        return link;
    }

    private static ProblemException noNumber() {
        return new ProblemException(new Problem.Invalid("number", "is required."));
    }

    private static final String ROLES = "worker, master, master,worker, witness or observer";

    /** One of {@link #ROLES}; an observer is a master, too. */
    public static Set<NodeRole> roles(Optional<String> roleNames) {
        Set<NodeRole> roles = EnumSet.noneOf(NodeRole.class);
        for (String word : roleNames.orElse("worker").split(",", -1)) {
            Optional<NodeRole> role = Arrays.stream(NodeRole.values())
                    .filter(r -> r.name().toLowerCase(Locale.ROOT).equals(word.strip()))
                    .findFirst();
            FieldChecks.that(role.isPresent(), "role", ROLES, word);
            roles.add(role.orElseThrow());
        }
        if (roles.contains(NodeRole.OBSERVER)) {
            roles.add(NodeRole.MASTER);
        }
        FieldChecks.that(!roles.contains(NodeRole.WITNESS) || roles.size() == 1, "role", ROLES, roleNames.orElse(""));
        return roles;
    }

    /** Formats roles; the inverse of {@link #roles}. */
    public static String roleNames(Set<NodeRole> roles) {
        return roles.stream()
                .sorted()
                .map(r -> r.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(","));
    }

    /** Formats purposes, separated by commas. */
    public static String purposeNames(Set<NodePurpose> purposes) {
        return purposes.stream().sorted().map(NodePurpose::word).collect(Collectors.joining(","));
    }

    /**
     * A node's network link in a request.
     *
     * @param number Which of the node's network links this is.
     * @param address The address that it advertises.
     * @param priority The highest is preferred. Default: 0.
     * @param local The address of its interface, behind NAT.
     * @param ipv6 The IPv6 address of the same interface.
     */
    public record NodeLinkRequest(
            @IntRange(min = 0, max = NodeLink.LAST) Optional<Integer> number,
            String address,
            @IntRange(min = 0, max = 255) Optional<Integer> priority,
            Optional<String> local,
            Optional<String> ipv6) {}

    /**
     * The SSH server in a request.
     *
     * @param host Its address or host name.
     * @param port Default: 22.
     * @param user root, the default, or a user who may use sudo.
     * @param password The user's password, unless privateKey is given.
     * @param privateKey The user's private key, unless password is given.
     * @param hostKey The fingerprint, SHA256:…. Without it the request is refused with the fingerprint that the server
     *     presents.
     */
    public record SshServerRequest(
            @Destination String host,
            @IntRange(min = 1, max = 65535) Optional<Integer> port,
            Optional<String> user,
            Optional<String> password,
            Optional<String> privateKey,
            Optional<String> hostKey) {

        @Override
        public String toString() {
            return "SshServerRequest[redacted]";
        }
    }
}
