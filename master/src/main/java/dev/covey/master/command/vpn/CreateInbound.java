package dev.covey.master.command.vpn;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
import dev.covey.master.command.Seals;
import dev.covey.model.FieldChecks;
import dev.covey.model.HostPort;
import dev.covey.model.InboundSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;

/**
 * Creates an inbound on a worker.
 *
 * @param node id or name
 */
public record CreateInbound(String node, InboundInput input, RealityKeys reality, Seals seals)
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
    public Drafted draft(Moment moment) {
        FieldChecks.that(input.name().isPresent(), "name", "a name", "missing");
        FieldChecks.that(input.masquerade().isPresent(), "masquerade", "HOST or HOST:PORT", "missing");
        HostPort.parse("masquerade", input.masquerade().orElseThrow(), 443);
        Expect.unlocked(moment.resources());
        Resource<NodeSpec, NodeStatus> on = moment.resources().find(Type.NODE, node);
        if (!on.spec().worker()) {
            throw Expect.conflict(
                    "not_a_worker",
                    "Expected node '%s' to be a worker, but it carries no traffic. Choose a worker."
                            .formatted(on.name()));
        }
        PortPlan ports = new PortPlan(moment.resources(), on, "");
        int port = input.port().map(ports::free).orElseGet(ports::next);
        ResourceMeta meta = moment.fresh(input.name().orElseThrow());
        Key key = new Key(Kind.INBOUND, meta.id());
        TransactionBuilder builder = moment.draft();
        builder.expect(on.key().specRow(), on.revision());
        builder.expectUnchanged(Key.specPrefix(Kind.INBOUND));
        InboundSpec spec = spec(moment, on.id(), key, port);
        References.route(builder, moment.resources(), spec.route());
        builder.create(input.labels().of(meta), spec);
        return Drafted.of(builder, key, "name " + meta.name() + ", node " + on.name());
    }

    private InboundSpec spec(Moment moment, String nodeId, Key key, int port) {
        return new InboundSpec(
                nodeId,
                input.routeId(moment.resources()).orElse(""),
                InboundSpec.Protocol.VLESS_REALITY,
                port,
                input.masquerade().orElseThrow(),
                input.blockTorrents().orElse(false),
                seals.seal(key.specRow(), reality.privateKey()),
                reality.publicKey(),
                List.of(RealityKeys.shortId(moment.ids()::secret)),
                input.allowedNetworks().orElse(List.of()));
    }
}
