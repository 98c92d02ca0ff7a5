package dev.covey.master.cluster.certificates;

import dev.covey.master.cluster.certificates.ClusterTrust.Anchor;
import dev.covey.master.cluster.membership.join.DeleteJoinString;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.pki.x509.X509Fingerprint;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Rotates the cluster CA. All nodes trust both CAs before any node gets a certificate from the new CA. All nodes have
 * such a certificate before the old CA is retired. The progress is stored in the row of {@link ClusterTrust}, so the
 * next active master can resume the rotation.
 */
public final class AuthorityRotation implements OperationJob {

    private final RotationDependencies dependencies;
    private final SuccessorCaFactory factory;

    /** Creates the job. */
    public AuthorityRotation(RotationDependencies dependencies, SuccessorCaFactory factory) {
        this.dependencies = dependencies;
        this.factory = factory;
    }

    @Override
    public String type() {
        return StartRotation.AUTHORITY;
    }

    @Override
    public List<String> stages() {
        return Arrays.stream(CaRotationStage.values())
                .map(CaRotationStage::title)
                .toList();
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.stage(CaRotationStage.MAKE.title());
        ClusterTrust now = trust(context).orElseGet(factory::initialTrust);
        String from = context.parameters(StartRotation.Parameters.class).from();
        if (now.isSettled() && digest(now.issuing()).equals(from)) {
            now = change(context, now.with(Optional.of(factory.after(now.issuing()))), "next CA");
        }
        if (now.successor().isPresent()) {
            introduce(context, now.successor().get());
            now = change(context, now.succeeded(), "successor");
            dropJoinStrings(context);
        }
        if (!now.isSettled()) {
            issue(context, now.issuing());
            now = forget(context, now);
        }
        return "the CA is now %s; create a backup, because older ones do not include it"
                .formatted(now.issuing().read().getSubjectX500Principal().getName());
    }

    /** Waits until nodes trust the new CA. Cancelling at this stage rolls the rotation back. */
    private void introduce(JobContext context, Anchor successor) throws InterruptedException {
        try {
            context.stage(CaRotationStage.TRUST.title());
            until(context, "trust the new CA", held -> trusts(held, successor));
        } catch (ProblemException e) {
            if (dependencies.isCancelled(context)) {
                ClusterTrust now = trust(context).orElseThrow();
                dependencies.undo(context, new ChangeTrust(Optional.of(now), now.with(Optional.empty()), "no next CA"));
            }
            throw e;
        }
    }

    private void issue(JobContext context, Anchor issuing) throws InterruptedException {
        context.stage(CaRotationStage.ISSUE.title());
        String name = ObservedCertificates.name(issuing.read().getSubjectX500Principal());
        until(context, "get new certificates", held -> held.isIssuedBy(name));
    }

    private ClusterTrust forget(JobContext context, ClusterTrust now) throws InterruptedException {
        context.stage(CaRotationStage.FORGET.title());
        ClusterTrust settled = change(context, now.settled(), "settled");
        List<String> only = List.of(digest(settled.issuing()));
        until(context, "stop trusting the old CA", held -> held.trusted().equals(only));
        return settled;
    }

    /** Deletes all join strings, because they pin the old CA. */
    private void dropJoinStrings(JobContext context) throws InterruptedException {
        List<Resource<JoinStringSpec, JoinStringStatus>> all =
                context.resources().list(CoreKinds.JOIN_STRING);
        for (Resource<JoinStringSpec, JoinStringStatus> string : all) {
            dependencies.command(context, string.id(), new DeleteJoinString(string.id()));
        }
        if (!all.isEmpty()) {
            context.log("%d join strings were revoked; create new ones".formatted(all.size()));
        }
    }

    private static Optional<ClusterTrust> trust(JobContext context) {
        return ClusterTrust.of(context.resources().view());
    }

    private ClusterTrust change(JobContext context, ClusterTrust next, String step) throws InterruptedException {
        dependencies.command(context, step, new ChangeTrust(trust(context), next, step + " " + names(next)));
        return next;
    }

    private static String names(ClusterTrust trust) {
        return String.join(
                ", ",
                trust.authorities().certificates().stream()
                        .map(X509Fingerprint::of)
                        .toList());
    }

    private void until(JobContext context, String what, Predicate<ObservedCertificates> done)
            throws InterruptedException {
        dependencies.until(
                context,
                what,
                () -> RotationDependencies.ready(context),
                node -> done.test(ObservedCertificates.of(context.resources().view(), node.id())));
    }

    private static boolean trusts(ObservedCertificates held, Anchor successor) {
        return held.trusted().contains(digest(successor));
    }

    private static String digest(Anchor anchor) {
        return X509Fingerprint.of(anchor.read());
    }
}
