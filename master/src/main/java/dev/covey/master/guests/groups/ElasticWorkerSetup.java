package dev.covey.master.guests.groups;

import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/** Startup scripts, labels and operation types for elastic workers: instances that join this cluster as workers. */
public final class ElasticWorkerSetup {

    /** The label, on a node and its inbound, that holds the instance's id. */
    public static final String LABEL = NodeSpec.INSTANCE_LABEL;

    /** The operation type that joins an instance and puts it into service. */
    public static final String JOINS = "elastic-worker-joins";

    /** The operation type that drains an elastic worker, or removes it once its instance is gone. */
    public static final String LEAVES = "elastic-worker-leaves";

    /** The parameters of both operations: the instance's id. */
    @StoredAt("parameters/elastic-worker")
    public record Parameters(String instance) {}

    /** The inbound port on cloud servers, each of which has its own address. */
    public static final int PORT = 443;

    /** Placeholder in user data for the server's public address. */
    public static final String HOST = "@COVEY_HOST@";

    /** The environment variable that holds the join command. */
    public static final String LINE = "COVEY_JOIN";

    /** Joins on first start; afterwards runs the existing node. */
    public static final List<String> COMMAND = List.of(
            "/bin/sh",
            "-c",
            "if [ -e /var/lib/covey/node.json ]; then exec /opt/covey/bin/covey server; fi;" + " eval \"$COVEY_JOIN\"");

    private ElasticWorkerSetup() {}

    /** Returns user data that runs the join command at boot. */
    public static String script(String line) {
        return "#!/bin/sh\nCOVEY_HOST='%s'\n%s\n".formatted(HOST, line);
    }

    /** The node that an instance has become. */
    public static Optional<Resource<NodeSpec, NodeStatus>> node(Resources resources, String instance) {
        return resources.list(CoreKinds.NODE).stream()
                .filter(node -> instance.equals(node.meta().labels().get(LABEL)))
                .findFirst();
    }
}
