package dev.covey.master.elastic.control;

import dev.covey.master.guests.images.ImagePull;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.PluralForms;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes the managed images that no instance, cluster or kept version needs (decision 101). Masters then delete the
 * layers that no other image has.
 */
public record ImagePruner() implements Controller {
    private static final String ALL = "all";
    private static final int MAX_AT_ONCE = 20;

    /** A client uploads to a project before it asks for the deploy, and a restore stores files before it uses them. */
    private static final Duration PROVISIONAL_FOR = Duration.ofDays(1);

    /** A change to one of these may begin to use an image. */
    private static final List<Kind> USERS = List.of(GuestKinds.INSTANCE, CoreKinds.CLUSTER, CoreKinds.OPERATION);

    @Override
    public String name() {
        return "image-pruner";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(GuestKinds.IMAGE),
                Key.specPrefix(GuestKinds.INSTANCE),
                Key.specPrefix(CoreKinds.CLUSTER),
                Key.statusPrefix(CoreKinds.OPERATION),
                ClusterVersion.PREFIX,
                ProjectVersion.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.removal(GuestKinds.IMAGE));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return managed(resources).findAny().map(_ -> ALL).stream().toList();
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        Set<String> needed = Stream.of(
                        resources.list(GuestKinds.INSTANCE).stream().flatMap(instance -> imagesOf(instance.spec())),
                        resources.list(CoreKinds.CLUSTER).stream()
                                .flatMap(cluster -> ElasticSpec.of(cluster.spec()).stream()
                                        .flatMap(spec -> imagesOf(cluster.id(), spec, resources))),
                        resources.list(ElasticKinds.PROJECT).stream().flatMap(project -> imagesOf(project, resources)))
                .flatMap(images -> images)
                .collect(Collectors.toSet());
        var unneeded =
                managed(resources).filter(image -> !needed.contains(image.id())).toList();
        var unused = unneeded.stream()
                .filter(image -> !isProvisional(image)
                        || context.time().isAfter(image.meta().createdAt().plus(PROVISIONAL_FOR)))
                .limit(MAX_AT_ONCE)
                .toList();
        if (unused.isEmpty() || isPulling(resources)) {
            return unneeded.isEmpty()
                    ? ReconcilePlan.NOTHING
                    : ReconcilePlan.NOTHING.withRequeueAfter(Duration.ofHours(1));
        }
        TransactionBuilder builder = context.newTransaction();
        USERS.forEach(kind -> builder.expectUnchanged(Key.specPrefix(kind)));
        unused.forEach(builder::delete);
        return ReconcilePlan.of(builder, "pruning " + PluralForms.count(unused.size(), "image"));
    }

    private static Stream<Resource<ImageSpec, NoStatus>> managed(Resources resources) {
        return resources.list(GuestKinds.IMAGE).stream()
                .filter(image -> isProvisional(image)
                        || image.spec()
                                .pulled()
                                .filter(pulled -> pulled.isManaged(image.name()))
                                .isPresent());
    }

    private static Stream<String> imagesOf(String cluster, ElasticSpec spec, Resources resources) {
        return Stream.of(
                        imagesOf(spec.member()),
                        spec.bastion().map(ElasticSpec.Bastion::image).stream(),
                        new VersionHistory(resources.view(), cluster)
                                .list().stream().flatMap(version -> imagesOf(version.member())))
                .flatMap(images -> images);
    }

    private static boolean isProvisional(Resource<ImageSpec, NoStatus> image) {
        return image.meta().labels().containsKey(ProjectSpec.UPLOAD_LABEL)
                || image.meta().labels().containsKey(ImageSpec.RESTORED_LABEL);
    }

    private static Stream<String> imagesOf(InstanceSpec instance) {
        return instance.onWorker().map(WorkerInstanceSpec::images).orElseGet(Stream::empty);
    }

    /** Returns the ids of the images that the kept versions of a project need. */
    public static Stream<String> imagesOf(Resource<ProjectSpec, NoStatus> project, Resources resources) {
        return Stream.concat(
                project.spec().volumes().values().stream().map(ProjectSpec.OwnedVolume::seed),
                ProjectVersion.list(resources.view(), project.id()).stream()
                        .flatMap(version ->
                                Stream.concat(version.images().values().stream(), version.archives().stream())));
    }

    /** A pull relies on the layers of all images, and nothing refers to its own image yet. */
    private static boolean isPulling(Resources resources) {
        return resources.list(CoreKinds.OPERATION).stream()
                .filter(operation -> operation.spec().parameters().containsKey(ImagePull.PARAMETER)
                        || operation.spec().parameters().containsKey(ProjectSpec.PARAMETER))
                .anyMatch(operation -> operation
                        .status()
                        .filter(status -> status.attempt() == operation.spec().attempt()
                                && status.state().ended())
                        .isEmpty());
    }
}
