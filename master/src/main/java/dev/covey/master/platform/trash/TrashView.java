package dev.covey.master.platform.trash;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.FlattenedFields;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Something that was deleted or replaced, and can be restored. Its createdAt says when that was.
 *
 * @param kind project, service, job, instance, volume or user
 * @param actor Who has deleted or replaced it. Absent if Covey has.
 * @param expiresAt When Covey empties it. Absent if it stays until somebody empties it.
 * @param awaits The volumes that a project has left for its next deploy. It does not expire while they exist.
 * @param bytes The disk space that its data takes on workers, as far as they have reported it.
 * @param data Its data on workers.
 */
public record TrashView(
        @FlattenedFields ResourceHeader header,
        String kind,
        TrashSpec.TrashCause cause,
        @OmittedIfEmpty Optional<String> actor,
        @OmittedIfEmpty Optional<Instant> expiresAt,
        List<String> awaits,
        long bytes,
        List<TrashedDataView> data) {
    /**
     * Data in the trash.
     *
     * @param name The name of the volume or of the container.
     * @param nodeName The worker that has it; empty for none.
     */
    public record TrashedDataView(TrashSpec.DataForm form, String name, String nodeName, long bytes) {}

    static TrashView of(Resource<TrashSpec, NoStatus> entry, List<TrashedDataView> data, Resources resources) {
        TrashSpec spec = entry.spec();
        return new TrashView(
                ResourceHeader.of(entry),
                spec.sort(),
                spec.cause(),
                Optional.of(spec.actor()).filter(actor -> !actor.isEmpty()),
                TrashRows.expiry(resources, entry),
                spec.awaits().stream()
                        .flatMap(key -> KindCatalog.parseKey(key).flatMap(resources::get).stream())
                        .map(Resource::name)
                        .toList(),
                data.stream().mapToLong(TrashedDataView::bytes).sum(),
                data);
    }
}
