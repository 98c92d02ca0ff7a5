package dev.covey.master.elastic.projects;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.master.guests.scheduler.Scheduler;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.DataLossGuard;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.SecretBinding;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tries all steps of a deploy on a copy of the store, with every check that they will meet, and describes the result.
 */
final class ProjectPlan {

    private final DeployOrder order;
    private final Resources before;
    private final ProjectSpec was;
    private final ChangeSequence changes;
    private final List<String> uploads = new ArrayList<>();
    private final ProjectTarget target;
    private final DataLossGuard guard;

    /**
     * Throws the refusal of the first step that would fail.
     *
     * @param pulled the ids of the images that have been pulled. The last pull, or a placeholder, stands in for the
     *     others
     */
    ProjectPlan(DeployOrder order, Map<String, String> pulled, CommandContext context, StoreSealer seals) {
        this.order = order;
        this.before = context.resources();
        this.was = before.get(ElasticKinds.PROJECT, order.id())
                .map(Resource::spec)
                .orElseGet(() -> TrashedProjects.inheritance(before, order.name()));
        this.guard = context.dataLoss();
        this.changes = new ChangeSequence(context);
        order.takeover().ifPresent(takeover -> takeover.releasePorts(changes));
        Map<String, String> images = images(pulled);
        AtomicReference<ProjectTarget> begun = new AtomicReference<>();
        step(part -> begun.set(order.begin(part, "", images, seals)));
        this.target = Objects.requireNonNull(begun.get());
        DeploySteps steps = new DeploySteps(target, seals);
        for (String name :
                new ServiceOrder(target, changes.resources()).waits(true).keySet()) {
            ServiceDefinition service = target.definition().service(name).orElseThrow();
            step(part -> steps.write(part, service));
        }
        step(steps::cleanUp);
        requireOneWriter();
    }

    /** Returns a command that makes changes to a project in one transaction. */
    static Command command(String verb, String project, String detail, Consumer<ChangeSequence> work) {
        return new KindCommand(ElasticKinds.PROJECT, verb, context -> {
            ChangeSequence part = new ChangeSequence(context);
            work.accept(part);
            return part.plan(project, detail);
        });
    }

    /**
     * A volume that moves to another service would also stay at the VOLUME of its old one, and both would open its
     * data.
     */
    private void requireOneWriter() {
        Resources after = changes.resources();
        for (var service : target.owned(after).services().entrySet()) {
            template(after, service.getValue()).stream()
                    .flatMap(template -> template.options().volumes().stream())
                    .filter(VolumeMount::automatic)
                    .forEach(mount -> PlacedVolume.find(after, mount.volume()).services(after).stream()
                            .filter(other -> !other.id().equals(service.getValue())
                                    && template(before, other.id())
                                            .filter(old -> old.mounts(mount.volume()))
                                            .isEmpty())
                            .findFirst()
                            .ifPresent(other -> {
                                throw CommandPreconditions.conflict(
                                        "in_use",
                                        "Service '%s' keeps its data at %s in the volume that '%s' is to get. Mount another volume there, or name that one in both services."
                                                .formatted(service.getKey(), mount.path(), other.name()));
                            }));
        }
    }

    private void step(Consumer<ChangeSequence> work) {
        changes.add(
                changes.context().plan(command("deploy", order.id(), "", work)).builder());
    }

    private Map<String, String> images(Map<String, String> pulled) {
        for (String digest : order.definition().uploads()) {
            if (ProjectUploads.find(before, order.name(), digest)
                    .filter(image -> image.spec().complete())
                    .isEmpty()) {
                uploads.add(digest);
                ProjectUploads.find(before, order.name(), digest)
                        .ifPresent(incomplete ->
                                changes.add(changes.context().newTransaction().delete(incomplete)));
                placeholder(
                        digest.equals(ProjectDefinition.UNBUILT)
                                ? order.name() + "/to-be-built"
                                : "%s/new@%.12s".formatted(order.name(), digest),
                        digest);
            }
        }
        Map<String, String> images = new TreeMap<>(order.images());
        order.pulls()
                .forEach((service, pull) -> images.put(
                        service,
                        changes.resources()
                                .named(GuestKinds.IMAGE, pull.name())
                                .map(Resource::id)
                                .orElseGet(() -> placeholder(pull.name(), Sha256Digests.hex(pull.name())))));
        images.putAll(pulled);
        order.definition().services().stream()
                .filter(service -> !images.containsKey(service.name()))
                .forEach(service -> images.put(service.name(), builtImage(service)));
        return images;
    }

    /** The image that a service runs stands in for one that has yet to be built, as it does for a pull. */
    private String builtImage(ServiceDefinition service) {
        return Optional.ofNullable(was.services().get(service.name()))
                .filter(_ -> service.built().equals(ProjectDefinition.UNBUILT))
                .flatMap(id -> before.get(ElasticKinds.ELASTIC_CLUSTER, id))
                .map(running -> running.spec().definition().member().image())
                .orElseGet(() -> ProjectUploads.find(changes.resources(), order.name(), service.built())
                        .orElseThrow()
                        .id());
    }

    private String placeholder(String name, String digest) {
        ResourceMeta meta = changes.context().newMeta(name).labelled(Map.of(ProjectSpec.UPLOAD_LABEL, order.name()));
        changes.add(
                changes.context().newTransaction().create(meta, new ImageSpec(digest, 1, ImageSpec.Layout.ROOT, true)));
        return meta.id();
    }

    /** Returns the digests of what the definition names and the project has not received. */
    List<String> uploads() {
        return uploads;
    }

    /** Returns the definition that the project ran before, if any. */
    Optional<ProjectDefinition> previous() {
        return target.previous();
    }

    ProjectPlanView view() {
        String architecture = before.view().ids(CoreKinds.NODE).stream()
                .flatMap(node ->
                        ObservedNode.of(before.view(), node)
                                .capacity()
                                .flatMap(ObservedNode.Capacity::architecture)
                                .stream())
                .findFirst()
                .orElse("");
        return new ProjectPlanView(
                order.name(),
                diff(),
                notes(),
                takeovers(),
                guard.losses(before, changes.transaction().changes()),
                uploads,
                architecture);
    }

    private List<ProjectPlanView.ProjectChange> diff() {
        return new ProjectDiff(target, before, was, changes.resources()).changes();
    }

    private List<String> notes() {
        Resources after = changes.resources();
        List<String> notes = new ArrayList<>();

        for (ServiceDefinition service : target.definition().services()) {
            ElasticSpec spec =
                    target.existing(after, service.name()).orElseThrow().spec().definition();

            spec.member().setting().secrets().stream()
                    .map(SecretBinding::secret)
                    .distinct()
                    .filter(id -> !target.owned(after).secrets().contains(id))
                    .flatMap(id -> after.get(GuestKinds.SECRET, id).stream())
                    .forEach(secret -> notes.add(
                            "Service '%s' gets the cluster's secret '%s'.".formatted(service.name(), secret.name())));
        }
        ProjectVolumes.all(after, order.id(), target.owned(after)).values().stream()
                .filter(volume -> volume.mounters(after).findAny().isEmpty())
                .forEach(volume -> notes.add(
                        "No service mounts volume '%1$s'. Its data stays until you run 'covey volume delete %1$s'."
                                .formatted(volume.name())));
        after.list(GuestKinds.VOLUME).stream()
                .filter(volume -> volume.spec().inTrash()
                        && before.get(GuestKinds.VOLUME, volume.id())
                                .filter(old -> !old.spec().inTrash())
                                .isPresent())
                .forEach(volume -> notes.add(
                        "The data in volume '%s' goes to the trash, which keeps it for seven days. No other service gets it."
                                .formatted(volume.spec().trashed().orElseThrow().name())));
        target.definition().volumes().stream()
                .filter(volume -> !volume.seed().isEmpty())
                .flatMap(volume -> before.get(GuestKinds.VOLUME, target.volumeId(after, volume.key())).stream())
                .filter(volume -> PlacedVolume.of(before, volume).location().provisioned())
                .forEach(volume -> notes.add(
                        "Volume '%s' exists. If it has been used, it keeps its data and gets no copy of the folder."
                                .formatted(volume.name())));
        notes.addAll(new ProjectReach(target, after).notes());
        whyNoRoom().ifPresent(notes::add);
        return notes;
    }

    /** Returns why the new services do not fit on the workers, beside each other. */
    Optional<String> whyNoRoom() {
        ChangeSequence without = new ChangeSequence(changes.context());
        Resources after = without.resources();
        after.list(GuestKinds.INSTANCE).stream()
                .filter(instance -> instance.spec()
                        .owner()
                        .filter(owner -> !after.exists(CoreKinds.CLUSTER, owner.cluster()))
                        .isPresent())
                .forEach(instance ->
                        without.add(without.context().newTransaction().delete(instance)));
        WorkerInventory workers = new WorkerInventory(after, _ -> false);
        Scheduler scheduler = workers.scheduler();
        for (var service : target.owned(after).services().entrySet()) {
            ElasticSpec spec = after.require(ElasticKinds.ELASTIC_CLUSTER, service.getValue())
                    .spec()
                    .definition();
            ResourceRequirements need = workers.need(spec.member().onWorker().orElseThrow());
            for (int count = 0;
                    count < spec.initialSize() && !before.exists(CoreKinds.CLUSTER, service.getValue());
                    count++) {
                if (scheduler.place(need).isEmpty()) {
                    return Optional.of(
                            "No worker has room for service '%s'. %s".formatted(service.getKey(), scheduler.why(need)));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns a sentence for each port that the project takes from another's service. */
    List<String> takenPorts() {
        return ProjectPorts.taken(before, changes.resources());
    }

    /** Returns whether the project takes a volume that it has not created. */
    boolean takesVolumes() {
        return takenVolumes().findAny().isPresent();
    }

    private Set<String> mountedBefore() {
        return was.services().values().stream()
                .flatMap(id -> template(before, id).stream())
                .flatMap(template -> template.options().volumes().stream())
                .map(VolumeMount::volume)
                .collect(Collectors.toSet());
    }

    private Stream<Resource<VolumeSpec, VolumeStatus>> takenVolumes() {
        Set<String> mounted = Stream.concat(
                        mountedBefore().stream(),
                        ProjectVersion.list(before.view(), order.id()).stream()
                                .flatMap(version -> version.volumes().values().stream()))
                .collect(Collectors.toSet());
        return target.owned(changes.resources()).volumes().values().stream()
                .filter(volume -> !was.owns(volume.id()) && !mounted.contains(volume.id()))
                .flatMap(volume -> before.get(GuestKinds.VOLUME, volume.id()).stream())
                .filter(volume -> changes.resources()
                        .require(GuestKinds.VOLUME, volume.id())
                        .spec()
                        .declaredBy()
                        .filter(by -> by.owner().startsWith(AutomaticMounts.ownerIn(order.id(), "")))
                        .isEmpty());
    }

    /** Returns a sentence for each thing of somebody else that the deploy may be taking. */
    private List<String> takeovers() {
        List<String> sentences = new ArrayList<>(takenPorts());
        order.takeover().ifPresent(takeover -> sentences.add(takeover.sentence(before)));
        boolean named = changes.context().actor().scope().project().equals(order.name());
        if (!named
                && !order.source().isEmpty()
                && !was.source().isEmpty()
                && !order.source().equals(was.source())) {
            sentences.add(
                    "Project '%s' was last deployed from %s. This deploy takes it over, with its services and its data. For a separate project, choose another name."
                            .formatted(order.name(), was.source()));
        }

        Stream<Resource<VolumeSpec, VolumeStatus>> orphans =
                ProjectVolumes.all(changes.resources(), order.id(), target.owned(changes.resources())).values().stream()
                        .flatMap(volume -> before.get(GuestKinds.VOLUME, volume.id()).stream())
                        .filter(volume -> !was.owns(volume.id()) && TrashedProjects.isOrphan(before, volume.spec()));
        Stream.concat(takenVolumes(), orphans)
                .distinct()
                .filter(volume -> PlacedVolume.of(before, volume).location().provisioned()
                        || volume.spec().holdsData())
                .forEach(volume -> sentences.add(
                        "Volume '%s' exists and belongs to no project. This deploy takes it over, with its data."
                                .formatted(volume.name())));
        target.definition().volumes().stream()
                .filter(VolumeDefinition::external)
                .flatMap(volume -> before.named(GuestKinds.VOLUME, volume.name()).stream())
                .filter(volume -> !was.owns(volume.id()) && !mountedBefore().contains(volume.id()))
                .forEach(volume -> ProjectSpec.owning(before, volume.id())
                        .ifPresent(owner -> sentences.add(
                                "Volume '%s' belongs to project '%s'. This deploy lets '%s' read its data."
                                        .formatted(volume.name(), owner.name(), order.name()))));
        return sentences;
    }

    private static Optional<WorkerInstanceSpec> template(Resources resources, String service) {
        return resources
                .get(ElasticKinds.ELASTIC_CLUSTER, service)
                .flatMap(found -> found.spec().definition().member().onWorker());
    }

    /** Returns the VOLUMEs of a service's image whose data is on its instance's own disk. */
    static List<String> pathsOutsideVolumes(Resources resources, String service) {
        return members(resources, service)
                .filter(member -> member.spec().updatesInPlace())
                .flatMap(member -> ObservedInstance.of(resources.view(), member.id()).stream())
                .flatMap(report -> report.unmovedPaths().stream())
                .toList();
    }

    /** Returns the instances of the service with this id, without the runs of commands. */
    static Stream<Resource<WorkerInstanceSpec, InstanceStatus>> members(Resources resources, String service) {
        return resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> instance.spec()
                        .owner()
                        .filter(owner -> owner.isMember() && owner.cluster().equals(service))
                        .isPresent());
    }

    /** Returns whether all instances of the service with this id have exited with 0, and stay stopped. */
    static boolean hasCompleted(Resources resources, String service) {
        var members = members(resources, service).toList();
        return !members.isEmpty()
                && members.stream()
                        .allMatch(member -> member.status()
                                .filter(status -> status.hasCompleted(
                                        member.spec(), member.meta().generation()))
                                .isPresent());
    }

    /** Returns whether an instance has failed, and neither its restart policy nor a request starts it again. */
    static boolean hasFailedForGood(Resource<WorkerInstanceSpec, InstanceStatus> member) {
        long generation = member.meta().generation();
        return member.spec().pendingRequest().isEmpty()
                && member.status()
                        .filter(status -> status.staysStopped(member.spec(), generation))
                        .filter(status -> !status.hasCompleted(member.spec(), generation)
                                || !member.spec().ports().isEmpty())
                        .isPresent();
    }
}
