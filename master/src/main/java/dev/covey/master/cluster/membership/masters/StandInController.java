package dev.covey.master.cluster.membership.masters;

import dev.covey.model.Key;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Starts the operation that replaces a lost master with a stand-in worker. No confirmation code is needed, because
 * marking the stand-in was the approval. Uses a single key.
 */
public final class StandInController implements Controller {

    private static final String MASTERS = "masters";
    private static final Duration OFTEN = Duration.ofSeconds(5);

    @Override
    public String name() {
        return "stand-in";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(CoreKinds.NODE),
                Key.statusPrefix(CoreKinds.NODE),
                Key.statusPrefix(CoreKinds.OPERATION));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.creation(CoreKinds.OPERATION));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of(MASTERS);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<MasterVacancy> vacancy = MasterVacancy.of(context.resources(), context.time());
        if (vacancy.isPresent()) {
            return fill(vacancy.get(), context);
        }
        return MasterVacancy.hasLostMaster(context.resources()) ? ReconcilePlan.later(OFTEN) : ReconcilePlan.NOTHING;
    }

    private static ReconcilePlan fill(MasterVacancy vacancy, ReconcileContext context) {
        String lost = vacancy.lost().name();
        String standIn = vacancy.standIn().name();
        String id = id(vacancy.lost().id(), context);
        ResourceMeta meta =
                ResourceMeta.first(id, OperationSpec.MASTER_STAND_IN + "-" + id.substring(0, 8), context.time());
        TransactionBuilder builder = context.newTransaction()
                .create(
                        meta,
                        OperationSpec.of(
                                OperationSpec.MASTER_STAND_IN,
                                "%s for %s".formatted(standIn, lost),
                                "covey",
                                OperationSpec.swap(
                                        vacancy.standIn().id(), vacancy.lost().id())));
        context.event(builder, event(id, lost, standIn));
        return ReconcilePlan.of(builder, "%s takes the place of %s".formatted(standIn, lost));
    }

    private static EventSpec event(String operation, String lost, String standIn) {
        String text = "Master '%s' is lost. Node '%s' takes its place.".formatted(lost, standIn);
        String subject = new Key(CoreKinds.OPERATION, operation).toString();
        return new EventSpec(EventSpec.Severity.WARNING, "master_stand_in", subject, text);
    }

    /** Derives the id from the context, so that planning stays deterministic. */
    private static String id(String lost, ReconcileContext context) {
        String cause = "stand-in for %s at %s".formatted(lost, context.time());
        return UUID.nameUUIDFromBytes(cause.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
