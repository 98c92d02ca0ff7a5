package dev.covey.master.api.resource;

import dev.covey.master.api.http.IntRange;
import dev.covey.model.Check;
import dev.covey.model.Link;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Role;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses SSH credentials, links and node roles from API requests. */
final class Servers {

    private static final int SSH = 22;

    private Servers() {}

    static Provisioner.Access access(SshServerRequest server) {
        Provisioner.Access access =
                new Provisioner.Access(
                        server.host(),
                        server.port().orElse(SSH),
                        server.user().orElse("root"),
                        server.password(),
                        server.privateKey(),
                        server.hostKey());
        Check.host("server.host", access.host());
        Check.that(
                access.user().matches("[a-z_][a-zA-Z0-9._-]{0,31}"),
                "server.user",
                "a user name",
                access.user());
        boolean one = access.password().isPresent() != access.privateKey().isPresent();
        Check.that(one, "server", "with either password or privateKey", "neither or both");
        access.hostKey()
                .ifPresent(
                        key ->
                                Check.that(
                                        key.matches("SHA256:[A-Za-z0-9+/]{43}=?"),
                                        "server.hostKey",
                                        "SHA256: and 43 characters of base64",
                                        key));
        return access;
    }

    /** The links of a node. */
    static List<Link> links(List<NodeLinkRequest> links) {
        return links.stream().map(Servers::link).toList();
    }

    private static Link link(NodeLinkRequest body) {
        Link link =
                new Link(
                        body.number().orElseThrow(Servers::noNumber),
                        body.address(),
                        body.priority().orElse(0));
        return link;
    }

    private static ProblemException noNumber() {
        return new ProblemException(new Problem.Invalid("number", "a number", "missing"));
    }

    private static final String ROLES = "worker, master, master,worker, witness or observer";

    /** One of {@link #ROLES}; an observer is a master, too. */
    static Set<Role> roles(Optional<String> words) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        for (String word : words.orElse("worker").split(",", -1)) {
            Optional<Role> role =
                    Arrays.stream(Role.values())
                            .filter(r -> r.name().toLowerCase(Locale.ROOT).equals(word.strip()))
                            .findFirst();
            Check.that(role.isPresent(), "role", ROLES, word);
            roles.add(role.orElseThrow());
        }
        if (roles.contains(Role.OBSERVER)) {
            roles.add(Role.MASTER);
        }
        Check.that(
                !roles.contains(Role.WITNESS) || roles.size() == 1,
                "role",
                ROLES,
                words.orElse(""));
        return roles;
    }

    /** Formats roles; the inverse of {@link #roles}. */
    static String words(Set<Role> roles) {
        return roles.stream()
                .sorted()
                .map(r -> r.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(","));
    }

    /** The node link in a request. */
    record NodeLinkRequest(
            @IntRange(min = 0, max = Link.LAST) Optional<Integer> number,
            String address,
            @IntRange(min = 0, max = 255) Optional<Integer> priority) {}

    /** The SSH server in a request. */
    record SshServerRequest(
            String host,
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
