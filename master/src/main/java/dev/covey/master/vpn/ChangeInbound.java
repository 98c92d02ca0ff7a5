package dev.covey.master.vpn;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Changes an inbound; its worker stays the same.
 *
 * @param inbound id or name
 */
public record ChangeInbound(String inbound, InboundInput input) implements Command {

    @Override
    public Kind kind() {
        return Kind.INBOUND;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<InboundSpec, InboundStatus> old = context.resources().find(Type.INBOUND, inbound);
        CommandPreconditions.unlocked(context.resources());
        InboundSpec spec = spec(context, old);
        ResourceMeta next = input.labels().of(old.meta().named(input.name().orElse(old.name())));
        TransactionBuilder builder = context.newTransaction();
        if (spec.equals(old.spec()) && next.equals(old.meta())) {
            return CommandPlan.of(builder, old.key(), "nothing");
        }
        if (!spec.route().equals(old.spec().route())) {
            ReferenceConditions.route(builder, context.resources(), spec.route());
        }
        if (spec.port() != old.spec().port()) {
            builder.expectUnchanged(Key.specPrefix(Kind.INBOUND));
        }
        builder.update(old, next.next(), spec);
        return CommandPlan.of(builder, old.key(), "name " + next.name() + changes(old.spec(), spec));
    }

    /** Names the changed settings for the audit log. Keys never change here. */
    private static String changes(InboundSpec before, InboundSpec after) {
        JsonNode old = Json.tree(before);
        return Json.tree(after)
                .propertyStream()
                .filter(setting -> !setting.getValue().equals(old.path(setting.getKey())))
                .map(setting -> ", changed " + setting.getKey())
                .collect(Collectors.joining());
    }

    private InboundSpec spec(CommandContext context, Resource<InboundSpec, InboundStatus> old) {
        InboundSpec was = old.spec();
        return new InboundSpec(
                was.node(),
                input.routeId(context.resources()).orElse(was.route()),
                was.protocol(),
                port(context, old),
                input.masquerade().orElse(was.masquerade()),
                input.blockTorrents().orElse(was.blockTorrents()),
                was.privateKey(),
                was.publicKey(),
                was.shortIds(),
                input.allowedNetworks().orElse(was.allowedNetworks()));
    }

    private int port(CommandContext context, Resource<InboundSpec, InboundStatus> old) {
        int was = old.spec().port();
        int port = input.port().orElse(was);
        if (port == was) {
            return was;
        }
        var node = context.resources().require(Type.NODE, old.spec().node());
        return new PortPlan(context.resources(), node, old.id()).free(port);
    }
}
