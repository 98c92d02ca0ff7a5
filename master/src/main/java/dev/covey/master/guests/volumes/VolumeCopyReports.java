package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.ObservedCopies;
import dev.covey.master.guests.placement.ObservedCopies.CopyRole;
import dev.covey.master.guests.placement.ObservedCopies.ObservedCopy;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.VolumeCopy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores which copies of volumes the workers have, for as long as a restored cluster looks for the newest ones. For the
 * dispatcher's thread.
 */
public final class VolumeCopyReports implements DispatchFeature {

    private static final int MAX_COPIES = 1_000;
    private static final int MAX_SUCCESSORS = 2;

    /** Far more than any volume has, and far from an overflow. */
    private static final int MAX_MOVES = 1_000_000;

    /** Names of copies and ids of nodes. The first become file names. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,127}");

    private final DispatchContext context;

    /** Only a new incarnation puts volumes in doubt, and that begins a new leader term. */
    private boolean finished;

    /** Creates the feature for one leader term. */
    public VolumeCopyReports(DispatchContext context) {
        this.context = context;
    }

    @Override
    public void received(AgentSession session, FromAgent message) {
        if (finished || !message.getReport().hasCopies()) {
            return;
        }
        Resources resources = context.resources();
        Set<String> unverified = unverified(resources);
        if (!unverified.isEmpty()) {
            List<ObservedCopy> copies = message.getReport().getCopies().getCopiesList().stream()
                    .filter(copy -> unverified.contains(copy.getVolume()) && isWellFormed(copy))
                    .limit(MAX_COPIES)
                    .map(copy -> observed(session.node(), copy))
                    .toList();
            context.reports().write(new ObservedCopies(resources.view().incarnation(), copies).put(session.node()));
        }
    }

    @Override
    public void nodeDeleted(String node) {
        context.reports().write(new RowMutation.Delete(ObservedCopies.PREFIX + node));
    }

    @Override
    public void everySecond() {
        if (!finished && unverified(context.resources()).isEmpty()) {
            List<StoreRow> rows = context.resources().view().list(ObservedCopies.PREFIX);
            rows.forEach(row -> nodeDeleted(row.id()));
            finished = rows.isEmpty();
        }
    }

    private static Set<String> unverified(Resources resources) {
        return resources.list(GuestKinds.VOLUME).stream()
                .filter(volume -> PlacedVolume.of(resources, volume).isUnverified(resources.view()))
                .map(Resource::id)
                .collect(Collectors.toSet());
    }

    private static boolean isWellFormed(VolumeCopy copy) {
        return copy.getRole() != VolumeCopy.Role.UNRECOGNIZED
                && copy.getSuccessorsCount() <= MAX_SUCCESSORS
                && Stream.concat(Stream.of(copy.getCopy()), List.copyOf(copy.getSuccessorsList()).stream())
                        .allMatch(NAME.asMatchPredicate());
    }

    private static ObservedCopy observed(String node, VolumeCopy copy) {
        return new ObservedCopy(
                node,
                copy.getCopy(),
                copy.getVolume(),
                CopyRole.valueOf(copy.getRole().name()),
                Math.clamp(copy.getMoves(), 0, MAX_MOVES),
                Math.clamp(copy.getFailovers(), 0, MAX_MOVES),
                List.copyOf(copy.getSuccessorsList()),
                Math.clamp(copy.getSize(), 0, VolumeSpec.MAX_BYTES),
                Optional.of(copy.getDataMillis()).filter(millis -> millis > 0).map(Instant::ofEpochMilli));
    }
}
