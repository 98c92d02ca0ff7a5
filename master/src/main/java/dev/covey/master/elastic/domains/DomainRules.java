package dev.covey.master.elastic.domains;

import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.control.InstanceSitePlanner;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.FieldChecks;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec;
import dev.covey.model.net.SiteAddress;
import dev.covey.runtime.resource.Resources;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Refuses a domain that its load balancers could not serve, or could not tell from another. */
record DomainRules(Resources resources) {

    /** Checks a new or stored domain against the listener that its cluster or instance is to have. */
    void check(String name, DomainSpec domain, ListenerSpec listener) {
        SiteAddress address = SiteAddress.parse(name);
        SharedPorts ports = domain.instance().isEmpty() ? listener.sharedPorts(true) : SharedPorts.BOTH;
        boolean http = listener.protocol() == ListenerSpec.Protocol.HTTP;
        require(
                domain.acme().isEmpty() || ports.http(),
                "no_http",
                "The ACME challenge for '%s' needs the shared port 80, which this service does not use.".formatted(name)
                        + " Use TLS port 443, or provide a certificate and its key (--cert, --key).");
        require(
                !domain.passthrough() || (!http && ports.tls()),
                "no_passthrough",
                "Pass-through for '%s' needs a service with protocol tcp and TLS port 443.".formatted(name));
        require(
                address.path().isEmpty() || (http && ports.tls()),
                "no_paths",
                "The path in '%s' needs protocol http on TLS port 443, without pass-through.".formatted(name));
        checkRedirect(address, domain, listener);
        for (var other : new SiteDirectory(resources).domainsAt(address.host())) {
            require(
                    other.name().equals(name) || (http && ports.tls() && sharesItsHost(other.spec())),
                    "host_taken",
                    "'%s' and '%s' have the same host.".formatted(name, other.name())
                            + " Only HTTP sites on port 443 can divide a host by path.");
        }
    }

    /** Checks the redirect of a stored domain that is being changed. */
    void checkRedirect(SiteAddress address, DomainSpec domain) {
        checkRedirect(address, domain, listener(domain));
    }

    private void checkRedirect(SiteAddress address, DomainSpec domain, ListenerSpec listener) {
        if (domain.redirectTo().isEmpty()) {
            return;
        }
        require(
                listener.protocol() == ListenerSpec.Protocol.HTTP,
                "no_redirect",
                "The redirect of '%s' needs protocol http, without pass-through.".formatted(address));
        FieldChecks.require(
                address.path().isEmpty() && !address.isWildcard(),
                "redirectTo",
                "needs a domain without a path or a wildcard.");
        Set<String> visited = new HashSet<>(Set.of(address.host()));
        for (String next = domain.redirectTo().get(); !next.isEmpty(); ) {
            String host = next.split(":", 2)[0];
            FieldChecks.require(
                    visited.add(host), "redirectTo", "would redirect in a loop through '%s'.".formatted(host));
            next = resources
                    .named(ElasticKinds.DOMAIN, host)
                    .flatMap(other -> other.spec().redirectTo())
                    .orElse("");
        }
    }

    private ListenerSpec listener(DomainSpec domain) {
        return Optional.of(domain.cluster())
                .filter(id -> !id.isEmpty())
                .flatMap(id ->
                        ElasticSpec.of(resources.require(CoreKinds.CLUSTER, id).spec()))
                .map(ElasticSpec::listener)
                .orElseGet(() -> InstanceSitePlanner.listener(domain));
    }

    private boolean sharesItsHost(DomainSpec domain) {
        ListenerSpec listener = listener(domain);
        return listener.protocol() == ListenerSpec.Protocol.HTTP && listener.tlsPort() == SharedPorts.TLS;
    }

    private static void require(boolean condition, String code, String message) {
        if (!condition) {
            throw CommandPreconditions.conflict(code, message);
        }
    }
}
