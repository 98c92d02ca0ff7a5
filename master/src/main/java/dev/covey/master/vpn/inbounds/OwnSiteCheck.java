package dev.covey.master.vpn.inbounds;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.model.Key;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.net.HostPort;
import dev.covey.model.net.SiteAddress;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.runtime.resource.Resources;

/** Checks that an inbound can masquerade as one of the cluster's own sites. */
final class OwnSiteCheck {

    private OwnSiteCheck() {}

    static void check(InboundSettings settings, ResourceChange change) {
        Resources resources = change.resources();
        HostPort site = HostPort.parse("masquerade", settings.site().masquerade(), SharedPorts.TLS);
        boolean served = resources.list(ElasticKinds.DOMAIN).stream()
                .filter(domain -> SiteAddress.parse(domain.name()).covers(site.host()))
                .anyMatch(domain -> isOnSharedPort(domain.spec(), resources));
        if (!served || site.port() != SharedPorts.TLS) {
            throw CommandPreconditions.conflict(
                    "no_such_site",
                    "No cluster or instance serves '%s' on port 443. Add the domain first."
                            .formatted(settings.site().masquerade()));
        }
        NodePurpose.BALANCER.require("node", resources.require(CoreKinds.NODE, settings.node()));
        if (ObservedNode.of(resources.view(), settings.node())
                .capacity()
                .filter(capacity -> !capacity.balancer())
                .isPresent()) {
            throw CommandPreconditions.conflict(
                    "no_balancer", "This worker cannot serve sites. Install the haproxy package on it.");
        }
        change.builder().expectUnchanged(Key.specPrefix(ElasticKinds.DOMAIN));
    }

    private static boolean isOnSharedPort(DomainSpec domain, Resources resources) {
        return domain.cluster().isEmpty()
                || ElasticSpec.of(resources
                                .require(CoreKinds.CLUSTER, domain.cluster())
                                .spec())
                        .filter(spec -> spec.listener().sharedPorts(true).tls())
                        .isPresent();
    }
}
