package dev.covey.master.cluster.certificates;

import dev.covey.master.cluster.certificates.ObservedCertificates.Item;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Warns of certificates that expire soon. Keyed by node id. Offline nodes are ignored, because they get a new
 * certificate when they return.
 */
public final class CertificatesController implements Controller {

    @Override
    public String name() {
        return "certificates";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(ObservedCertificates.PREFIX, Key.statusPrefix(CoreKinds.NODE));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(CertificateWarnings.PREFIX));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.view().list(ObservedCertificates.PREFIX).stream()
                .map(row -> row.id())
                .toList();
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return List.of(change.id());
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        ObservedCertificates held = ObservedCertificates.of(context.view(), key);
        Instant now = context.time();
        boolean ready = context.resources()
                .get(CoreKinds.NODE, key)
                .flatMap(node -> node.status())
                .filter(status -> status.state() == NodeStatus.State.READY)
                .isPresent();
        List<String> warnings = ready
                ? held.items().stream()
                        .filter(item -> CertificateValidity.of(item, now) != CertificateValidity.VALID)
                        .map(item -> warning(held.name(), item))
                        .toList()
                : List.of();
        TransactionBuilder builder = context.newTransaction();
        write(builder, context.view(), key, warnings);
        ReconcilePlan plan =
                builder.isEmpty() ? ReconcilePlan.NOTHING : ReconcilePlan.of(builder, warnings.size() + " warnings");
        return held.items().stream()
                .map(CertificateValidity::soon)
                .filter(now::isBefore)
                .min(Comparator.naturalOrder())
                .map(next -> plan.withRequeueAfter(Duration.between(now, next).plusMillis(1)))
                .orElse(plan);
    }

    private static void write(TransactionBuilder builder, StoreView view, String node, List<String> warnings) {
        var row = view.get(CertificateWarnings.row(node));
        CertificateWarnings now = new CertificateWarnings(warnings);
        if (warnings.isEmpty()) {
            row.ifPresent(there -> builder.delete(there.key()));
        } else if (now.put(node).changes(view)) {
            builder.put(now.put(node));
        }
    }

    private static String warning(String node, Item item) {
        Instant end = item.expiresAt().truncatedTo(ChronoUnit.SECONDS);
        return "The certificate of "
                + switch (item.use()) {
                    case NODE ->
                        "node '%s' has not been renewed and expires at %s. See 'covey events'.".formatted(node, end);
                    case CONSOLE -> "the console on '%s' has not been renewed and expires at %s.".formatted(node, end);
                    case PROVIDED ->
                        "the console on '%s' (--tls-cert) expires at %s. Renew it and replace the files."
                                .formatted(node, end);
                    case AUTHORITY ->
                        "the cluster's CA expires at %s. Run 'covey cert rotate --ca' to replace it.".formatted(end);
                };
    }
}
