package dev.covey.master.cluster.compromise;

import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.PluralForms;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** Orders new certificates for the domains that a removed node served, and logs what an administrator must replace. */
public record CompromisedNodeJob(JobCommandRunner steps, NodeWorkloads workloads) implements OperationJob {

    static final String TYPE = "node-compromised";

    private static final String LIST = "List what you must replace";
    private static final String ORDER = "Order certificates with new keys";

    /** Matches one line of the log, which cuts longer ones. */
    private static final Pattern LINE = Pattern.compile(".{1,450}(?= |$)");

    /**
     * What the node knew at its removal.
     *
     * @param renewable the ids of the resources that get certificates with new keys
     * @param manual sentences for the administrator
     */
    @StoredAt("parameters/compromised-node")
    record Parameters(List<String> renewable, List<String> manual) {}

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(LIST, ORDER);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException {
        Parameters known = job.parameters(Parameters.class);
        job.stage(LIST);
        known.manual().stream()
                .flatMap(sentence -> LINE.matcher(sentence).results())
                .forEach(line -> job.log(line.group().strip()));
        job.stage(ORDER);
        int ordered = 0;
        for (String resource : known.renewable()) {
            ordered += order(job, resource) ? 1 : 0;
        }
        return PluralForms.count(ordered, "certificate") + " ordered; the log lists what you must replace";
    }

    /** Returns whether the domain still needs one. The order's id is the same in all attempts, so it is placed once. */
    private boolean order(JobContext job, String id) throws InterruptedException {
        job.step();
        String order = UUID.nameUUIDFromBytes(Json.utf8(job.operation() + id)).toString();
        Optional<Command> renewal = workloads
                .ask(product -> product.renewal(job.resources(), id, order).stream())
                .findFirst();
        if (renewal.isPresent()
                && job.resources().get(CoreKinds.OPERATION, order).isEmpty()) {
            steps.run(job, id, renewal.get());
        }
        return renewal.isPresent();
    }
}
