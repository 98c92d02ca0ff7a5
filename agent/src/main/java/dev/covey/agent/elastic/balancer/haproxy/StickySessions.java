package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.model.FieldChecks;
import dev.covey.wire.v1.BalancerItem;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/**
 * Keeps a browser on one member with a cookie that contains the member's id. No load balancer has to remember a
 * session.
 *
 * <p>HAProxy's own {@code cookie} directive is not used, for two reasons. In version 2.6, servers that are added at run
 * time cannot have a cookie. The directive also keeps sending sessions to a draining server, which is then stopped in
 * the middle of their requests.
 */
final class StickySessions {

    /** Lists the members that lose their sessions. HAProxy names a list after the file that it starts from. */
    private static final String DRAINING = "/dev/null";

    /** The answer that sets the cookie is private, so that no shared cache hands it to everybody. */
    private static final String RULES = """
            http-request set-var(txn.member) req.cook(COOKIE)
            http-request set-var(txn.secure) str(;Secure) if { req.hdr(x-forwarded-proto) -i https }
            use-server %[var(txn.member)] if { var(txn.member) -m found } !{ var(txn.member) -m str -f DRAINING }
            acl same_member srv_name,strcmp(txn.member) eq 0
            http-response add-header Set-Cookie \
            'COOKIE=%[srv_name]; Path=/; HttpOnly; SameSite=Lax%[var(txn.secure)]' unless same_member
            http-response add-header Cache-Control private unless same_member
            """;

    private StickySessions() {}

    /** Returns the backend's rules; none if its sessions are not sticky. */
    static List<String> lines(BalancerItem balancer) {
        String cookie = balancer.getBackend().getStickyCookie();
        if (cookie.isEmpty()) {
            return List.of();
        }
        FieldChecks.that(cookie.matches("[a-z0-9-]{1,80}"), "stickyCookie", "a cookie's name", cookie);
        return RULES.replace("DRAINING", DRAINING)
                .replace("COOKIE", cookie)
                .lines()
                .toList();
    }

    /** Moves the sessions of draining servers away at their next request, and lets other servers keep theirs. */
    static void sync(HaproxyRuntimeApi api, BalancerItem balancer, Collection<HaproxyRuntimeApi.Server> servers)
            throws IOException {
        if (balancer.getBackend().getStickyCookie().isEmpty()) {
            return;
        }
        List<String> listed = api.execute("show acl " + DRAINING)
                .lines()
                .map(line -> line.substring(line.indexOf(' ') + 1))
                .toList();
        for (HaproxyRuntimeApi.Server server : servers) {
            if (server.drains() != listed.contains(server.name())) {
                api.execute("%s acl %s %s".formatted(server.drains() ? "add" : "del", DRAINING, server.name()));
            }
        }
    }

    /** Forgets a server that is deleted. */
    static void forget(HaproxyRuntimeApi api, String instance) throws IOException {
        api.execute("del acl %s %s".formatted(DRAINING, instance));
    }
}
