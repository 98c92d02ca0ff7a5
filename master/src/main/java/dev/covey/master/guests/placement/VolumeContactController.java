package dev.covey.master.guests.placement;

import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.model.Key;
import dev.covey.model.PluralForms;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps a {@link VolumeContact} for each replicated volume of a singleton. It has a single key. */
public final class VolumeContactController implements Controller {
    private static final String ALL = "all";
    private static final int MAX_ROWS = 50;

    /** Heartbeats cause no change in the store, so they are polled. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** A worker with a singleton sends a heartbeat every second. */
    private static final Duration RECENT = Duration.ofSeconds(3);

    private final NodeLiveness liveness;

    /** Creates a controller for one leader term. */
    public VolumeContactController(NodeLiveness liveness) {
        this.liveness = liveness;
    }

    @Override
    public String name() {
        return "volume-contacts";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(GuestKinds.INSTANCE),
                Key.statusPrefix(GuestKinds.VOLUME),
                ObservedVolume.REPLICA_PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(VolumeContact.PREFIX));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of(ALL);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        List<PlacedVolume> volumes = resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> instance.spec().kind() == InstanceClass.SINGLETON)
                .flatMap(instance -> PlacedVolume.attachedTo(resources, instance.spec()).stream())
                .filter(volume -> volume.replicaNode().isPresent())
                .distinct()
                .toList();
        Set<String> ids = volumes.stream().map(PlacedVolume::id).collect(Collectors.toSet());
        List<RowMutation> changes = Stream.concat(
                        volumes.stream().flatMap(volume -> refresh(volume, context).stream()),
                        resources.view().list(VolumeContact.PREFIX).stream()
                                .filter(row -> !ids.contains(row.id()))
                                .map(row -> new RowMutation.Delete(row.key())))
                .limit(MAX_ROWS)
                .toList();
        if (changes.isEmpty()) {
            return volumes.isEmpty() ? ReconcilePlan.NOTHING : ReconcilePlan.later(POLL_INTERVAL);
        }
        return ReconcilePlan.of(
                        context.newTransaction()
                                .expectUnchanged(VolumeContact.PREFIX)
                                .addAll(List.of(), changes),
                        PluralForms.count(changes.size(), "volume"))
                .withRequeueAfter(changes.size() == MAX_ROWS ? Duration.ofMillis(1) : POLL_INTERVAL);
    }

    private Optional<RowMutation> refresh(PlacedVolume volume, ReconcileContext context) {
        StoreView view = context.untrackedView();
        String node = volume.location().node();
        Optional<Long> replicaStart = volume.replicaReport(view).flatMap(ObservedVolume::recentStart);
        // Fencing counts only these contacts. A late worker's first message must not end the wait for it.
        Optional<Duration> silence =
                liveness.lastLeaseRenewal(node).map(heard -> Duration.ofNanos(context.nanos() - heard));
        Optional<VolumeContact> old = VolumeContact.of(view, volume);
        boolean current = old.filter(contact -> contact.replicaStart().equals(replicaStart)
                        && Duration.between(contact.heardAt(), context.time())
                                        .abs()
                                        .compareTo(VolumeContact.REFRESH)
                                < 0)
                .isPresent();
        return silence.filter(time -> !current && time.compareTo(RECENT) < 0)
                .map(_ -> new RowMutation.Put(
                        VolumeContact.PREFIX + volume.id(),
                        new VolumeContact(node, view.incarnation(), context.time(), replicaStart)));
    }
}
