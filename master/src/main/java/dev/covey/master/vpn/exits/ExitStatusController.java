package dev.covey.master.vpn.exits;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.ExitSpec;
import dev.covey.model.vpn.ExitStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Sums up the workers' reports on each exit. Its keys are exit ids. */
public final class ExitStatusController implements Controller {
    @Override
    public String name() {
        return "exits";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(ObservedExit.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.status(VpnKinds.EXIT));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.view().ids(VpnKinds.EXIT);
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return List.of(change.id().split(Pattern.quote(ObservedExit.SEPARATOR), 2)[0]);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        return context.resources()
                .get(VpnKinds.EXIT, key)
                .map(exit -> plan(exit, context))
                .orElse(ReconcilePlan.NOTHING);
    }

    private static ReconcilePlan plan(Resource<ExitSpec, ExitStatus> exit, ReconcileContext context) {
        ExitStatus was = exit.status().orElse(ExitStatus.UNUSED);
        ExitStatus now = status(exit.id(), context);
        boolean wasDown = was.state() == ExitStatus.State.DOWN;
        if (wasDown && now.state() == ExitStatus.State.PENDING) {
            return ReconcilePlan.NOTHING; // a restarted agent has not probed yet
        }
        TransactionBuilder builder = context.newTransaction();
        builder.status(exit.key(), now);
        return ReconcilePlan.of(builder, exit.name() + " is " + EnumNames.of(now.state()));
    }

    private static ExitStatus status(String exit, ReconcileContext context) {
        List<ObservedExit> reports = context.view().list(ObservedExit.PREFIX + exit + ObservedExit.SEPARATOR).stream()
                .map(row -> row.decode(ObservedExit.class))
                .toList();
        List<ObservedExit> down =
                reports.stream().filter(report -> !report.why().isEmpty()).toList();
        if (down.isEmpty()) {
            return reports.isEmpty()
                    ? ExitStatus.UNUSED
                    : new ExitStatus(
                            reports.stream().allMatch(ObservedExit::up)
                                    ? ExitStatus.State.UP
                                    : ExitStatus.State.PENDING,
                            "");
        }
        String node = context.resources()
                .get(CoreKinds.NODE, down.getFirst().node())
                .map(Resource::name)
                .orElse("(removed)");
        return new ExitStatus(
                ExitStatus.State.DOWN,
                "On '%s' (%d of %d workers): %s"
                        .formatted(
                                node,
                                down.size(),
                                reports.size(),
                                down.getFirst().why()));
    }
}
