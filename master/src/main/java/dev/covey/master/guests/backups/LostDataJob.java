package dev.covey.master.guests.backups;

import dev.covey.master.guests.placement.LostServers;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.PluralForms;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Gives a restored cluster its images, and the data of {@link LostServers}. It restores what fits, and fails for the
 * rest.
 */
public record LostDataJob(BackupServices services) implements OperationJob {
    static final String TYPE = "data-restore";
    private static final String IMAGES = "Restore the images";
    private static final String DATA = "Restore the data";

    /**
     * What it was started for.
     *
     * @param repository its name, under {@link RepositorySpec#PARAMETER}, so that nothing deletes from it meanwhile
     * @param situation changes when another attempt may get further
     */
    @StoredAt("parameters/data-restore")
    record Parameters(String repository, long incarnation, String situation) {}

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(IMAGES, DATA);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException {
        job.stage(IMAGES);
        LostServers lost = LostServers.of(job.resources().view())
                .orElseThrow(
                        () -> CommandPreconditions.conflict("not_lost", "The cluster has begun another epoch since."));
        List<LostGuestRestore.FoundBackup> backups = new ArrayList<>();
        // One that cannot be read fails the job, because the others may have only older data.
        for (BackupRepository repository :
                LostDataRestores.repositories(job.resources(), lost).toList()) {
            repository
                    .backups(job, services)
                    .forEach(backup -> backups.add(new LostGuestRestore.FoundBackup(repository, backup)));
        }
        backups.sort(Comparator.comparingLong(
                        (LostGuestRestore.FoundBackup found) -> found.backup().getSavedMillis())
                .reversed());
        List<String> failures = new ArrayList<>();
        if (!lost.hasImages()) {
            restoreImages(job, lost, backups, failures);
        }
        job.stage(DATA);
        List<LostGuest> guests = LostGuest.all(job.resources());
        for (LostGuest guest : guests) {
            attempt(job, guest.title(), failures, () -> new LostGuestRestore(job, services, guest, backups).run());
        }
        if (!failures.isEmpty()) {
            throw new ProblemException(new Problem.Failed(
                    "restore_incomplete",
                    "%s%s Covey tries again later, and when a worker joins."
                            .formatted(
                                    failures.getFirst(),
                                    failures.size() == 1
                                            ? ""
                                            : " The log names %d more.".formatted(failures.size() - 1))));
        }
        long lacking = job.resources().stream(GuestKinds.IMAGE)
                .filter(image -> lacksContent(image.spec()))
                .count();
        return "%s%s"
                .formatted(
                        guests.isEmpty()
                                ? "No guest is known to be lost so far."
                                : "Restored %s.".formatted(PluralForms.count(guests.size(), "guest")),
                        lacking == 0
                                ? ""
                                : " The backups lack %s, which you must import or pull again."
                                        .formatted(PluralForms.count(lacking, "image")));
    }

    private boolean lacksContent(ImageSpec image) {
        BlobStore files = services.images().images();
        return image.complete()
                && image.blobs().stream()
                        .anyMatch(blob -> files.find(blob.digest()).isEmpty());
    }

    private void restoreImages(
            JobContext job, LostServers lost, List<LostGuestRestore.FoundBackup> backups, List<String> failures)
            throws InterruptedException {
        for (var image : job.resources().list(GuestKinds.IMAGE)) {
            attempt(job, "Image '%s'".formatted(image.name()), failures, () -> restoreImage(job, image, backups));
        }
        if (failures.isEmpty()) {
            services.steps()
                    .run(
                            job,
                            "images",
                            new KindCommand(
                                    GuestKinds.IMAGE,
                                    "restore",
                                    context -> CommandPlan.of(
                                            context.newTransaction().put(LostServers.ROW, lost.withImages()),
                                            new Key(CoreKinds.OPERATION, job.operation()),
                                            "from a backup")));
        }
    }

    private void restoreImage(
            JobContext job, Resource<ImageSpec, NoStatus> image, List<LostGuestRestore.FoundBackup> backups)
            throws IOException, InterruptedException {
        BlobStore files = services.images().images();
        if (!lacksContent(image.spec())) {

            return;
        }
        String id = ImageBackup.idOf(image.spec());
        var found = backups.stream()
                .filter(each -> each.backup().getId().equals(id))
                .findFirst();
        if (found.isEmpty()) {
            job.log("There is no backup of image '%s'. Import or pull it again.".formatted(image.name()));
            return;
        }
        var _ = new RepositoryArchives(found.get().repository(), services.broker(), services.seals())
                .read(job, "image " + services.clock().nanos(), id, part -> {
                    ImageBackup.read(image.spec(), part, files);
                    return id;
                });
    }

    @FunctionalInterface
    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private static void attempt(JobContext job, String title, List<String> failures, Work work)
            throws InterruptedException {
        try {
            work.run();
        } catch (ProblemException | IOException e) {
            job.step(); // a cancellation is not this one's failure
            failures.add("%s is not restored: %.300s"
                    .formatted(
                            title,
                            e instanceof ProblemException refusal
                                    ? refusal.problem().message()
                                    : e.getMessage()));
            job.log(failures.getLast());
        }
    }
}
