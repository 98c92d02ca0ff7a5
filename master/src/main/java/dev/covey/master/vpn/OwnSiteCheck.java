package dev.covey.master.vpn;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.model.DomainSpec;
import dev.covey.model.HostPort;
import dev.covey.model.InboundSettings;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NodePurpose;
import dev.covey.model.SharedPorts;
import dev.covey.model.SiteAddress;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;

/** Checks that an inbound can masquerade as one of the cluster's own sites. */
final class OwnSiteCheck {

    private OwnSiteCheck() {}

    static void check(InboundSettings settings, ResourceChange change) {
        Resources resources = change.resources();
        HostPort site = HostPort.parse("masquerade", settings.masquerade(), SharedPorts.TLS);
        boolean served = resources.list(Type.DOMAIN).stream()
                .filter(domain -> SiteAddress.parse(domain.name()).covers(site.host()))
                .anyMatch(domain -> isOnSharedPort(domain.spec(), resources));
        if (!served || site.port() != SharedPorts.TLS) {
            throw CommandPreconditions.conflict(
                    "no_such_site",
                    "No cluster or instance serves '%s' on port 443. Add the domain first."
                            .formatted(settings.masquerade()));
        }
        NodePurpose.BALANCER.require("node", resources.require(Type.NODE, settings.node()));
        if (ObservedNode.of(resources.view(), settings.node())
                .capacity()
                .filter(capacity -> !capacity.balancer())
                .isPresent()) {
            throw CommandPreconditions.conflict(
                    "no_balancer", "This worker cannot serve sites. Install the haproxy package on it.");
        }
        change.builder().expectUnchanged(Key.specPrefix(Kind.DOMAIN));
    }

    private static boolean isOnSharedPort(DomainSpec domain, Resources resources) {
        return domain.cluster().isEmpty()
                || resources
                        .require(Type.CLUSTER, domain.cluster())
                        .spec()
                        .elastic()
                        .filter(spec -> SharedPorts.of(spec.listener(), true).tls())
                        .isPresent();
    }
}
