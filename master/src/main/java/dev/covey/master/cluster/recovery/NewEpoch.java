package dev.covey.master.cluster.recovery;

import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.cluster.membership.masters.AddMaster;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.model.Epoch;
import dev.covey.model.PluralForms;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.PreparedTransaction;
import dev.covey.runtime.store.StoreIncarnation;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Builds the database contents after a recovery or restore: a new incarnation without the lost masters, their inbounds,
 * join strings and sessions.
 *
 * @param cause the verb with which the audit log records the recovery or restore
 * @param event the reason of the event that records it
 * @param source a human-readable description of the data that the epoch starts from
 * @param products adds the rows that the products need in a new epoch
 */
public record NewEpoch(
        RecoveryRecord recovery,
        String cause,
        String event,
        String source,
        IdGenerator ids,
        Consumer<TransactionBuilder> products) {

    private static final int LONGEST = 400;

    /** Returns the first state of the new epoch. */
    public KeySpace after(KeySpace old) {
        KeySpace next = StoreIncarnation.next(old, recovery.incarnation());
        Resources resources = new Resources(new KeySpaceView(next));
        TransactionBuilder builder = withRecoveryEvent(resources);
        builder.put(FormerMasters.of(resources, recovery.at()).put());
        for (RecoveryRecord.Lost lost : recovery.lost()) {
            DeleteNode.parts(resources, lost.id()).forEach(builder::delete);
            resources.get(CoreKinds.NODE, lost.id()).ifPresent(builder::delete);
        }
        // The survivor has the only vote, even if it was an observer.
        resources
                .get(CoreKinds.NODE, recovery.survivor())
                .filter(node -> node.spec().observer())
                .ifPresent(node -> builder.update(node, node.spec().withRoles(AddMaster.voting(node.spec()))));
        resources.list(CoreKinds.JOIN_STRING).forEach(builder::delete);
        resources.list(CoreKinds.SESSION).forEach(builder::delete);
        return next.apply(PreparedTransaction.writes(next, builder.changes()));
    }

    private TransactionBuilder withRecoveryEvent(Resources current) {
        String names = recovery.lost().stream().map(RecoveryRecord.Lost::name).collect(Collectors.joining(", "));
        String all = names.length() <= LONGEST
                ? names
                : PluralForms.count(recovery.lost().size(), "master");
        String without = names.isEmpty() ? "" : " without " + all + ". What only they had is lost";
        TransactionBuilder builder = new TransactionBuilder(current.view());
        builder.put(recovery.put());
        products.accept(builder);
        builder.audit(
                TimeOrderedIds.id(recovery.at(), ids),
                recovery.at(),
                new AuditSpec(recovery.by(), cause, "", "with " + source));
        builder.event(
                TimeOrderedIds.id(recovery.at(), ids),
                recovery.at(),
                new EventSpec(
                        EventSpec.Severity.ALARM,
                        event,
                        "",
                        "Epoch %s was begun with %s%s."
                                .formatted(Epoch.name(recovery.incarnation()), source, without)));
        return builder;
    }
}
