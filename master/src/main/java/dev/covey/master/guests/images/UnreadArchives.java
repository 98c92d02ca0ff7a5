package dev.covey.master.guests.images;

import dev.covey.master.platform.operations.DueOperation;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.operations.RecurringOperation;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the VOLUMEs of the archives that were imported before feature level 3, once the cluster has that level. */
public record UnreadArchives() implements RecurringOperation {

    private static final String TYPE = "image-read";
    private static final String STAGE = "Read the imported images";
    private static final Duration RETRY_INTERVAL = Duration.ofHours(1);

    private static List<Resource<ImageSpec, NoStatus>> all(Resources resources) {
        return resources.list(GuestKinds.IMAGE).stream()
                .filter(image -> image.spec().complete()
                        && image.spec().layout() == ImageSpec.Layout.ARCHIVE
                        && image.spec().hasVolumes().isEmpty())
                .toList();
    }

    @Override
    public String name() {
        return "unread-archives";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(GuestKinds.IMAGE), FeatureLevel.ROW);
    }

    @Override
    public Optional<Run> next(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        if (FeatureLevel.of(resources.view()).number() < 3 || all(resources).isEmpty()) {
            return Optional.empty();
        }
        Instant at = resources.list(CoreKinds.OPERATION).stream()
                .filter(each -> each.spec().type().equals(TYPE))
                .map(each -> each.meta().createdAt().plus(RETRY_INTERVAL))
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        return Optional.of(new Run(at, new DueOperation(TYPE, "imported images", Map.of()), at.toString()));
    }

    /** The job that reads them. */
    public record ReadJob(JobCommandRunner steps, BlobStore contents) implements OperationJob {
        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public List<String> stages() {
            return List.of(STAGE);
        }

        @Override
        public boolean resumable() {
            return true;
        }

        @Override
        public String run(JobContext context) throws InterruptedException {
            context.stage(STAGE);
            for (var image : all(context.resources())) {
                if (contents.find(image.spec().digest()).isPresent()) {
                    steps.run(context, "read " + image.id(), CompleteImage.of(image, contents));
                } else {
                    context.log("this master lacks image '%s', which stays unread".formatted(image.name()));
                }
            }
            return "imported images";
        }
    }
}
