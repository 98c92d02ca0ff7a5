package dev.covey.master.control.address;

import dev.covey.master.address.HoldEffect;
import dev.covey.master.rows.HeldAddress;
import dev.covey.model.EventSpec;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.VirtualIp;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.News;
import dev.covey.runtime.control.Output;
import dev.covey.runtime.control.Plan;
import dev.covey.runtime.control.Situation;
import dev.covey.runtime.resource.Draft;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.View;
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
        return Set.of(Key.specPrefix(Kind.CLUSTER));
    }

    @Override
    public Set<Output> outputs() {
        return Set.of(Output.rows(HeldAddress.ROW));
    }

    @Override
    public Collection<String> keys(View view) {
        return List.of(HeldAddress.ROW);
    }

    @Override
    public Collection<String> touched(RowChange change, View view) {
        return List.of(HeldAddress.ROW);
    }

    @Override
    public Plan reconcile(String key, Situation situation) {
        Optional<HeldAddress> row = HeldAddress.of(situation.view());
        Optional<VirtualIp> wanted =
                new Resources(situation.glance())
                        .ownCluster()
                        .flatMap(c -> c.spec().stableAddress().virtualIp());
        if (wanted.isEmpty()) {
            return row.filter(held -> held.ip().isPresent())
                    .map(held -> write(held.ended(), situation, "there is no virtual IP any more"))
                    .orElse(Plan.NOTHING);
        }
        return row.filter(held -> held.epoch().equals(situation.epoch()))
                .filter(held -> held.ip().equals(wanted))
                .map(held -> goOn(held, situation))
                .orElseGet(() -> begin(wanted.get(), row, situation));
    }

    private Plan begin(VirtualIp ip, Optional<HeldAddress> before, Situation situation) {
        String epoch = situation.epoch();
        boolean waits = before.filter(this::mayBeElsewhere).isPresent();
        int attempt =
                before.filter(held -> held.epoch().equals(epoch))
                        .map(held -> held.attempt() + 1)
                        .orElse(0);
        HeldAddress next = new HeldAddress(Optional.of(ip), self, epoch, waits, attempt, false, "");
        return write(next, situation, "this machine is to hold " + ip.address()).with(hold(next));
    }

    /** Returns whether another machine held the address last, or its lease may not have expired. */
    private boolean mayBeElsewhere(HeldAddress last) {
        return !last.node().equals(self) || (last.waits() && !last.held());
    }

    private static Plan goOn(HeldAddress held, Situation situation) {
        for (News news : situation.news().reversed()) {
            if (!news.effect().equals(hold(held))) {
                continue; // stale update for an earlier address or attempt
            }
            return switch (news) {
                case News.Progress _ -> taken(held, situation);
                case News.Failed(var _, var problem) -> failed(held, problem.message(), situation);
                case News.Done _ -> failed(held, "The address was released.", situation);
            };
        }
        return Plan.NOTHING.with(hold(held));
    }

    private static Plan taken(HeldAddress held, Situation situation) {
        return held.held()
                ? Plan.NOTHING
                : write(held.taken(), situation, "this machine holds the virtual IP");
    }

    /** Records a failure. Consecutive failures with the same reason emit one event. */
    private static Plan failed(HeldAddress held, String why, Situation situation) {
        HeldAddress next = held.failed(why);
        Draft draft = situation.draft().put(HeldAddress.ROW, Json.bytes(next));
        if (!held.problem().equals(why)) {
            String address = held.ip().map(VirtualIp::address).orElse("");
            String text = "The active master does not hold %s. %s".formatted(address, why);
            situation.event(draft, new EventSpec(Severity.WARNING, "virtual_ip", "", text));
        }
        return Plan.of(draft, "the virtual IP is not held").lookingAgain(AGAIN);
    }

    private static HoldEffect hold(HeldAddress held) {
        return new HoldEffect(held.ip().orElseThrow(), held.waits(), held.attempt());
    }

    private static Plan write(HeldAddress row, Situation situation, String why) {
        return Plan.of(situation.draft().put(HeldAddress.ROW, Json.bytes(row)), why);
    }
}
