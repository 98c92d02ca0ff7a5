package dev.covey.master.vpn;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.FieldChecks;
import dev.covey.model.HostPort;
import dev.covey.model.InboundSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;

/**
 * Creates an inbound on a worker.
 *
 * @param node id or name
 */
public record CreateInbound(String node, InboundInput input, RealityKeys reality, StoreSealer seals)
        implements Command {

    @Override
    public Kind kind() {
        return Kind.INBOUND;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        FieldChecks.require(input.name().isPresent(), "name", "is required.");
        FieldChecks.require(input.masquerade().isPresent(), "masquerade", "is required, as HOST or HOST:PORT.");
        HostPort.parse("masquerade", input.masquerade().orElseThrow(), 443);
        CommandPreconditions.unlocked(context.resources());
        Resource<NodeSpec, NodeStatus> on = context.resources().find(Type.NODE, node);
        if (!on.spec().worker()) {
            throw CommandPreconditions.conflict(
                    "not_a_worker",
                    "Node '%s' is not a worker, so it carries no traffic. Choose a worker.".formatted(on.name()));
        }
        PortPlan ports = new PortPlan(context.resources(), on, "");
        int port = input.port().map(ports::free).orElseGet(ports::next);
        ResourceMeta meta = context.newMeta(input.name().orElseThrow());
        Key key = new Key(Kind.INBOUND, meta.id());
        TransactionBuilder builder = context.newTransaction();
        builder.expect(on.key().specRow(), on.revision());
        builder.expectUnchanged(Key.specPrefix(Kind.INBOUND));
        InboundSpec spec = spec(context, on.id(), key, port);
        ReferenceConditions.route(builder, context.resources(), spec.route());
        builder.create(input.labels().of(meta), spec);
        return CommandPlan.of(builder, key, "name " + meta.name() + ", node " + on.name());
    }

    private InboundSpec spec(CommandContext context, String nodeId, Key key, int port) {
        return new InboundSpec(
                nodeId,
                input.routeId(context.resources()).orElse(""),
                InboundSpec.Protocol.VLESS_REALITY,
                port,
                input.masquerade().orElseThrow(),
                input.blockTorrents().orElse(false),
                seals.seal(key.specRow(), reality.privateKey()),
                reality.publicKey(),
                List.of(RealityKeys.shortId(context.ids()::secret)),
                input.allowedNetworks().orElse(List.of()));
    }
}
