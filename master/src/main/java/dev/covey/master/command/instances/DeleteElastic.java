package dev.covey.master.command.instances;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.OptionalLong;

/**
 * Deletes an elastic cluster. Its instances and load balancers follow a moment later.
 *
 * @param cluster id
 * @param revision the expected revision, if any
 */
public record DeleteElastic(String cluster, OptionalLong revision) implements Command {

    @Override
    public Kind kind() {
        return Kind.CLUSTER;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public Drafted draft(Moment moment) {
        Resource<ClusterSpec, ClusterStatus> old = moment.resources().require(Type.CLUSTER, cluster);
        Expect.revision(old, revision);
        TransactionBuilder builder = moment.draft().delete(old);
        moment.resources().list(Type.DOMAIN).stream()
                .filter(domain -> domain.spec().cluster().equals(cluster))
                .forEach(builder::delete);
        return Drafted.of(builder, old.key(), "name " + old.name());
    }
}
