package dev.covey.master.cluster.membership.join;

import dev.covey.master.cluster.membership.NodeInputParser;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.net.CidrBlock;
import dev.covey.pki.join.JoinSecret;
import java.time.Duration;
import java.util.Set;

/**
 * Creates a join string, whose secret is shown once.
 *
 * @param life one minute to 30 days
 * @param uses how many machines may join with it, 1-1000
 * @param cidr allowed source range; empty for any
 * @param admission whether an administrator must approve each machine
 * @param purposes of the nodes that join with it
 */
public record CreateJoinString(
        Set<NodeRole> roles,
        Duration life,
        int uses,
        String cidr,
        JoinStringSpec.Admission admission,
        Set<NodePurpose> purposes)
        implements Command {

    private static final Duration SHORTEST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(30);

    @Override
    public Kind kind() {
        return CoreKinds.JOIN_STRING;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        FieldChecks.that(
                life.compareTo(SHORTEST) >= 0 && life.compareTo(LONGEST) <= 0,
                "ttlSeconds",
                "from 60 to 2592000",
                life.toSeconds());
        FieldChecks.that(
                !roles.contains(NodeRole.WITNESS) || roles.size() == 1,
                "role",
                "witness alone, or worker, master, master,worker or observer",
                roles);
        if (!cidr.isEmpty()) {
            CidrBlock.parse(cidr);
        }
        CommandPreconditions.unlocked(context.resources());
        JoinSecret secret = JoinSecret.generate(context.ids()::secret);
        String id = context.ids().id();
        ResourceMeta meta = ResourceMeta.first(id, "join-" + id.substring(0, 8), context.now());
        JoinStringSpec spec = new JoinStringSpec(
                roles,
                secret.hash(),
                context.now().plus(life),
                uses,
                cidr,
                admission,
                context.actor().owner(),
                purposes);
        return CommandPlan.of(
                        context.newTransaction().create(meta, spec),
                        new Key(CoreKinds.JOIN_STRING, id),
                        "roles %s, purposes %s, uses %d%s"
                                .formatted(
                                        roles,
                                        NodeInputParser.purposeNames(purposes),
                                        uses,
                                        spec.approval() ? ", by approval" : ""))
                .withSecret(secret.text());
    }
}
