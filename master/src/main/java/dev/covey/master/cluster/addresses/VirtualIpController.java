package dev.covey.master.cluster.addresses;

import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.net.VirtualIp;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Assigns the cluster's virtual IP to the active master. */
public final class VirtualIpController implements Controller {

    static final Duration AGAIN = Duration.ofSeconds(10);

    private final String self;

    /** Creates the controller for the active master {@code self}. */
    public VirtualIpController(String self) {
        this.self = self;
    }

    @Override
    public String name() {
        return "virtual-ip";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(CoreKinds.CLUSTER));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(HeldAddress.ROW));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of(HeldAddress.ROW);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<HeldAddress> row = HeldAddress.of(context.view());
        Optional<VirtualIp> wanted = context.untrackedResources()
                .ownCluster()
                .flatMap(c -> c.spec().stableAddress().virtualIp());
        if (wanted.isEmpty()) {
            return row.filter(held -> held.ip().isPresent())
                    .map(held -> write(held.ended(), context, "there is no virtual IP any more"))
                    .orElse(ReconcilePlan.NOTHING);
        }
        return row.filter(held -> held.epoch().equals(context.epoch()))
                .filter(held -> held.ip().equals(wanted))
                .map(held -> goOn(held, context))
                .orElseGet(() -> begin(wanted.get(), row, context));
    }

    private ReconcilePlan begin(VirtualIp ip, Optional<HeldAddress> before, ReconcileContext context) {
        String epoch = context.epoch();
        boolean waits = before.filter(this::mayBeElsewhere).isPresent();
        int attempt = before.filter(held -> held.epoch().equals(epoch))
                .map(held -> held.attempt() + 1)
                .orElse(0);
        HeldAddress next = new HeldAddress(Optional.of(ip), self, epoch, waits, attempt, false, "");
        return write(next, context, "this machine is to hold " + ip.address()).with(hold(next));
    }

    /** Returns whether another machine held the address last, or its lease may not have expired. */
    private boolean mayBeElsewhere(HeldAddress last) {
        return !last.node().equals(self) || (last.waits() && !last.held());
    }

    private static ReconcilePlan goOn(HeldAddress held, ReconcileContext context) {
        for (EffectUpdate update : context.news().reversed()) {
            if (!update.effect().equals(hold(held))) {
                continue; // stale update for an earlier address or attempt
            }
            return switch (update) {
                case EffectUpdate.Progress _ -> taken(held, context);
                case EffectUpdate.Failed(var _, var problem) -> failed(held, problem.message(), context);
                case EffectUpdate.Done _ -> failed(held, "The address was released.", context);
            };
        }
        return ReconcilePlan.NOTHING.with(hold(held));
    }

    private static ReconcilePlan taken(HeldAddress held, ReconcileContext context) {
        return held.held() ? ReconcilePlan.NOTHING : write(held.taken(), context, "this machine holds the virtual IP");
    }

    private static ReconcilePlan failed(HeldAddress held, String why, ReconcileContext context) {
        HeldAddress next = held.failed(why);
        TransactionBuilder builder = context.newTransaction().put(HeldAddress.ROW, next);
        return ReconcilePlan.of(builder, "the virtual IP is not held").withRequeueAfter(AGAIN);
    }

    private static HoldVirtualIpEffect hold(HeldAddress held) {
        return new HoldVirtualIpEffect(held.ip().orElseThrow(), held.waits(), held.attempt());
    }

    private static ReconcilePlan write(HeldAddress row, ReconcileContext context, String why) {
        return ReconcilePlan.of(context.newTransaction().put(HeldAddress.ROW, row), why);
    }
}
