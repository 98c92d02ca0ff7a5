package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.pki.RandomSource;
import dev.covey.pki.seal.SealKeys;
import dev.covey.runtime.quorum.QuorumView;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Replaces the key that encrypts the database's rows and seals its secrets (decision 58). All masters can decrypt with
 * the new key before any master encrypts with it. All masters encrypt with the new key before the old key is retired.
 * After a failover, the rotation starts again with another key.
 */
public record DatabaseKeyRotation(RotationDependencies dependencies, Keys keys, RandomSource random)
        implements OperationJob {

    private static final String SEND = "Send a new key to the masters";
    private static final String ENCRYPT = "Encrypt the rows with it";
    private static final String RETIRE = "Retire the old key";

    /** The active master's keys and database. The other masters fetch the keys when they change. */
    public interface Keys {
        /** Replaces the keys, durably. */
        void change(UnaryOperator<SealKeys> change);

        /** Returns whether a master has the same keys as this one. */
        boolean areHeldBy(String node);

        /** Writes all rows again, and returns a revision after which no write uses an earlier key. Blocks. */
        long reencrypt();
    }

    @Override
    public String type() {
        return StartRotation.DATABASE;
    }

    @Override
    public List<String> stages() {
        return List.of(SEND, ENCRYPT, RETIRE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        SealKeys.SealKey next = SealKeys.SealKey.generate(random);
        context.stage(SEND);
        change(context, held -> held.with(next));
        change(context, held -> held.encryptingWith(next));
        context.stage(ENCRYPT);
        long revision = keys.reencrypt();
        context.stage(RETIRE);
        change(context, held -> held.retiredAt(revision));
        return "the database's key is now " + next.id();
    }

    private void change(JobContext context, UnaryOperator<SealKeys> change) throws InterruptedException {
        context.scope().confirmNow();
        keys.change(change);
        dependencies.until(context, "fetch the keys", () -> masters(context), node -> keys.areHeldBy(node.id()));
    }

    private List<Resource<NodeSpec, NodeStatus>> masters(JobContext context) {
        QuorumView quorum = dependencies.quorum().view();
        return context.resources().complete().list(CoreKinds.NODE).stream()
                .filter(node -> node.spec().master() && quorum.member(node.id()).isPresent())
                .toList();
    }
}
