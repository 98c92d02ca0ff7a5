package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.projects.ProjectBundle.SavedImage;
import dev.covey.master.elastic.projects.ProjectBundle.SavedVolume;
import dev.covey.master.guests.backups.BackupServices;
import dev.covey.master.guests.backups.RepositoryArchives;
import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.secrets.SecretKind;
import dev.covey.master.platform.command.CommandSequence;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.DisplayNames;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The backup of a project, as a job restores it. Its methods block, and are for the job's thread.
 *
 * @param project the name of the project that gets it
 */
record SavedProject(JobContext job, BackupServices services, RepositoryArchives repository, String project) {
    static final String IMAGES = "Restore its images and files";
    static final String DATA = "Restore its data";

    static SavedProject in(String repository, String project, JobContext job, BackupServices services) {
        return new SavedProject(
                job,
                services,
                RepositoryArchives.find(
                        job.resources(),
                        Optional.of(repository),
                        services.images().broker(),
                        services.seals()),
                project);
    }

    /** Reads the bundle of a backup, and gives the project its images. */
    ProjectBundle read(String backup) throws IOException, InterruptedException {
        ProjectBundle bundle = repository.read(job, "bundle " + services.clock().nanos(), backup, in -> {
            ProjectBundle read = ProjectBundle.read(in);
            return read.imageBackup().isPresent() ? read : readImages(read, in);
        });
        Optional<String> images = bundle.imageBackup();
        return images.isEmpty()
                ? bundle
                : repository.read(
                        job, "images " + services.clock().nanos(), images.get(), in -> readImages(bundle, in));
    }

    private ProjectBundle readImages(ProjectBundle bundle, InputStream in) throws IOException, InterruptedException {
        // Masters keep only the files that an image lists.
        for (SavedImage image : bundle.images()) {
            register(image, false);
        }
        for (ImageBlob blob : bundle.blobs()) {
            services.images().images().append(blob.digest(), blob.bytes(), in);
        }

        for (SavedImage image : bundle.images()) {
            register(image, true);
        }
        return bundle;
    }

    private void register(SavedImage image, boolean complete) throws InterruptedException {
        ImageSpec old = image.spec();
        String name = "%s/%s@%.12s"
                .formatted(project, DisplayNames.prefix(image.name().replaceAll(".*/|@.*", ""), 50), old.digest());
        var spec = new ImageSpec(
                old.digest(),
                old.bytes(),
                old.layout(),
                complete,
                Optional.empty(),
                old.pulled()
                        .map(pulled -> new PulledImage(
                                name, pulled.reference(), "", true, pulled.layers(), pulled.declares())));
        services.steps()
                .run(
                        job,
                        "image %.12s %s".formatted(old.digest(), complete),
                        ProjectUploads.register(project, name, spec));
    }

    /** Returns the id of each service's image, once the bundle has been read. */
    Map<String, String> images(ProjectBundle bundle) {
        Map<String, String> images = new TreeMap<>();
        bundle.serviceImages()
                .forEach((service, digest) -> images.put(
                        service,
                        ProjectUploads.find(job.resources(), project, digest)
                                .orElseThrow()
                                .id()));
        return images;
    }

    /** Plans the secrets that the project uses and the cluster lacks. */
    void addSecrets(CommandSequence changes, ProjectBundle bundle) {
        bundle.secrets().stream()
                .filter(secret -> changes.resources()
                        .named(GuestKinds.SECRET, secret.name())
                        .isEmpty())
                .forEach(secret -> changes.add(new SecretKind(services.seals(), List.of())
                        .declare()
                        .command("create", WriteRequest.of("", Json.tree(secret)))));
    }

    /** Returns the service and the VOLUME that a saved volume belongs to, if the project's file does not name it. */
    static Optional<VolumeSpec.DeclaredBy> declaredBy(String id, String key, ProjectBundle bundle) {
        return Optional.of(key)
                .filter(_ -> key.startsWith(ProjectDefinitions.DECLARED_VOLUME)
                        && bundle.definition().volumes().stream()
                                .noneMatch(volume -> volume.key().equals(key)))
                .map(_ -> new VolumeSpec.DeclaredBy(
                        AutomaticMounts.ownerIn(
                                id, key.substring(ProjectDefinitions.DECLARED_VOLUME.length(), key.indexOf('/'))),
                        key.substring(key.indexOf('/'))));
    }

    /** Returns the name that the project wants for a saved volume. */
    String nameOf(SavedVolume volume, ProjectBundle bundle) {
        return ProjectVolumes.nameOf(
                project,
                bundle.definition().volumes().stream()
                        .filter(each -> each.key().equals(volume.key()))
                        .findFirst()
                        .orElseGet(() -> new VolumeDefinition(volume.key(), "", false, "", Json.object())));
    }
}
