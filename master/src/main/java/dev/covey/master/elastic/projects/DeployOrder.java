package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.control.ProjectVersion.DeployPhase;
import dev.covey.master.guests.images.ImagePull;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.Copyable;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.StoredAt;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A checked request to deploy a project. Its operation keeps it sealed.
 *
 * @param id that the project has or will have
 * @param source where the files are; empty to keep the project's
 * @param pulls the images to pull, by the name of their service
 * @param images the ids of the images that need no pull, by the name of their service
 * @param rollbackTo the kept version that it repeats
 * @param takeover what it takes over from Compose before the services start
 */
@Copyable
@StoredAt("sealed/project-deploy")
record DeployOrder(
        String id,
        String name,
        String source,
        ProjectDefinition definition,
        Map<String, ImagePull> pulls,
        Map<String, String> images,
        Optional<Integer> rollbackTo,
        Optional<ComposeTakeover> takeover)
        implements DeployOrderBuilder.With {
    /** Creates an order without a takeover. */
    DeployOrder(
            String id,
            String name,
            String source,
            ProjectDefinition definition,
            Map<String, ImagePull> pulls,
            Map<String, String> images,
            Optional<Integer> rollbackTo) {
        this(id, name, source, definition, pulls, images, rollbackTo, Optional.empty());
    }

    /**
     * Records the project and its new version, and prepares its network and its volumes.
     *
     * @param attempt identifies the operation's attempt
     * @param pulled the id of each service's image
     */
    ProjectTarget begin(ChangeSequence changes, String attempt, Map<String, String> pulled, StoreSealer seals) {
        Resources resources = changes.resources();
        if (!resources.exists(ElasticKinds.PROJECT, id)) {
            create(changes);
        }
        changes.updateProject(id, project -> source.isEmpty() ? project : project.withSource(source));
        List<ProjectVersion> versions = ProjectVersion.list(resources.view(), id);
        Optional<ProjectDefinition> previous = ProjectVersion.current(resources.view(), id)
                .or(() -> versions.stream().findFirst())
                .map(version -> version.open(id, seals));
        var target = new ProjectTarget(
                id,
                name,
                ProjectDefinitions.complete(
                        definition,
                        previous,
                        changes.resources().require(ElasticKinds.PROJECT, id).spec()),
                pulled,
                previous,
                versions.stream()
                        .filter(version -> rollbackTo.equals(Optional.of(version.number())))
                        .findFirst());
        new DeploySteps(target, seals).prepare(changes);
        record(changes, version(changes, target, seals).withAttempt(attempt).withRollbackTo(rollbackTo));
        return target;
    }

    private void create(ChangeSequence changes) {
        ComposeApplication.requireNone(changes.resources(), name);
        changes.add(new KindCommand(
                ElasticKinds.PROJECT,
                "create",
                context -> CommandPlan.of(
                        context.newTransaction()
                                .expectUnchanged(Key.specPrefix(ElasticKinds.PROJECT))
                                .create(
                                        ResourceMeta.first(id, name, context.now()),
                                        TrashedProjects.inheritance(context.resources(), name)),
                        new Key(ElasticKinds.PROJECT, id),
                        "")));
        TrashedProjects.succeed(changes, id, name);
    }

    private ProjectVersion version(ChangeSequence changes, ProjectTarget target, StoreSealer seals) {
        Resources resources = changes.resources();
        // A volume's first content matters only once, and the project has its own record of it.
        ProjectDefinition kept = target.definition()
                .withVolumes(target.definition().volumes().stream()
                        .map(volume -> new VolumeDefinition(
                                volume.key(), volume.name(), volume.external(), "", volume.settings()))
                        .toList());
        return new ProjectVersion(
                ProjectVersion.list(resources.view(), id).stream()
                                .mapToInt(ProjectVersion::number)
                                .max()
                                .orElse(0)
                        + 1,
                changes.context().now(),
                changes.context().actor().name(),
                "",
                DeployPhase.DEPLOYING,
                seals.seal(new Key(ElasticKinds.PROJECT, id).specRow(), Json.text(kept)),
                target.images(),
                kept.uploads().stream()
                        .flatMap(digest -> ProjectUploads.find(resources, name, digest).stream())
                        .map(Resource::id)
                        .toList(),
                Map.of(),
                changedServices(resources, target),
                Optional.empty(),
                "",
                kept.volumes().stream()
                        .collect(Collectors.toMap(
                                ProjectVolumes::identity, volume -> target.volumeId(resources, volume.key()))));
    }

    private List<String> changedServices(Resources resources, ProjectTarget target) {
        Optional<ProjectVersion> current = ProjectVersion.current(resources.view(), id);
        return Stream.concat(target.previous().stream(), Stream.of(target.definition()))
                .flatMap(each -> each.services().stream())
                .map(ServiceDefinition::name)
                .distinct()
                .sorted()
                .filter(service -> !target.previous()
                                .flatMap(old -> old.service(service))
                                .map(Json::text)
                                .equals(target.definition().service(service).map(Json::text))
                        || !Objects.equals(
                                current.map(version -> version.images().get(service))
                                        .orElse(""),
                                target.images().get(service)))
                .toList();
    }

    private void record(ChangeSequence changes, ProjectVersion version) {
        changes.add(
                changes.context().newTransaction().expectAbsent(version.row(id)).put(version.row(id), version));
    }

    /** Omits the definition. */
    @Override
    public String toString() {
        return "DeployOrder[" + name + "]";
    }
}
