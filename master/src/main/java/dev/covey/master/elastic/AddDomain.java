package dev.covey.master.elastic;

import dev.covey.master.cluster.certificates.AcmeAccount;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.DomainSpec;
import dev.covey.model.ElasticSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;

/**
 * Adds a TLS domain to an elastic cluster.
 *
 * @param id that the domain will have, for whose row its key is sealed
 * @param account for ACME services, if the cluster has none yet
 */
public record AddDomain(String id, String name, DomainSpec domain, Optional<AcmeAccount> account) implements Command {

    private static final int HTTP = 80;

    @Override
    public Kind kind() {
        return Kind.DOMAIN;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<ClusterSpec, ClusterStatus> of = context.resources().require(Type.CLUSTER, domain.cluster());
        ElasticSpec elastic = of.spec()
                .elastic()
                .filter(ElasticSpec::usesWorkerBalancers)
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "not_on_workers",
                        "Only an elastic cluster that is load-balanced by workers can have domains: a"
                                + " cloud's load balancer has its own, and a VPN needs none."));
        ElasticSpec.ListenerSpec spec = elastic.listener();
        boolean answers = spec.protocol() == ElasticSpec.ListenerSpec.Protocol.HTTP
                && spec.port().orElseThrow() == HTTP;
        if (domain.acme().isPresent() && !answers) {
            throw CommandPreconditions.conflict(
                    "no_http",
                    "The ACME challenge requires HTTP on port 80, and cluster '%s' has port %d. Provide a certificate with --cert and --key."
                            .formatted(of.name(), spec.port().orElseThrow()));
        }
        ListenerPortCheck.mustBeFree(context.resources(), of.id(), elastic, true);
        TransactionBuilder builder = context.newTransaction()
                .expectUnchanged(Key.specPrefix(Kind.CLUSTER))
                .expectUnchanged(Key.specPrefix(Kind.DOMAIN))
                .create(ResourceMeta.first(id, name, context.now()), domain);
        account.ifPresent(made -> made.putIfAbsent(context.resources().view(), builder));
        return CommandPlan.of(builder, new Key(Kind.DOMAIN, id), "name %s, cluster %s".formatted(name, of.name()));
    }
}
