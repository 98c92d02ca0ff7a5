package dev.covey.master.command.instances;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Moment;
import dev.covey.master.command.Seals;
import dev.covey.master.command.work.StartOperation;
import dev.covey.model.ElasticClusterSpec;
import dev.covey.model.ElasticSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates an elastic cluster and an operation that waits for its instances to become healthy.
 *
 * @param cluster id that it will have
 * @param operation id that the operation will have
 * @param fields of {@link ElasticForm}; what is absent has its default
 * @param secrets environment and user data
 */
public record CreateElastic(
        String cluster,
        String operation,
        String name,
        ObjectNode fields,
        ElasticSecrets secrets,
        Seals seals)
        implements Command {

    /** The type of the operation. */
    public static final String TYPE = "cluster-rollout";

    /** The parameter that holds the cluster's id. */
    public static final String CLUSTER = "cluster";

    /** The parameter that holds the version to wait for. */
    public static final String VERSION = "version";

    @Override
    public Kind kind() {
        return Kind.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public String action() {
        return "cluster.create";
    }

    @Override
    public Drafted draft(Moment moment) {
        String row = new Key(Kind.CLUSTER, cluster).specRow();
        ElasticSpec spec =
                ElasticForm.DEFAULTS
                        .merged(fields)
                        .spec(
                                moment.resources(),
                                secrets.after(Optional.empty(), row, seals),
                                Optional.empty());
        EntrancePorts.mustBeFree(moment.resources(), cluster, spec, false);
        TransactionBuilder builder = following(operation, name, cluster, spec).draft(moment).builder();
        builder.expectUnchanged(Key.specPrefix(Kind.CLUSTER))
                .create(ResourceMeta.first(cluster, name, moment.now()), new ElasticClusterSpec(spec));
        return Drafted.of(builder, new Key(Kind.OPERATION, operation), "name " + name);
    }

    /** Returns the command that starts the rollout operation. */
    static StartOperation following(
            String operation, String name, String cluster, ElasticSpec spec) {
        return new StartOperation(
                operation,
                TYPE,
                name,
                Map.of(CLUSTER, cluster, VERSION, String.valueOf(spec.version())));
    }
}
