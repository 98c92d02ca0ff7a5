package dev.covey.master.elastic.projects;

import dev.covey.compose.ComposeBuild;
import dev.covey.compose.PastedProject;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.guests.instances.HostFolderRules;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectOrigin;
import dev.covey.model.guests.storage.HostFolder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Shows the Compose files of a project's last deploy, and lets a pasted file start from that deploy's variables. */
record DeployedFiles(StoreReader reader, StoreSealer seals) {
    /**
     * What a project was last deployed from.
     *
     * @param version The version that they belong to; 0 if none is kept.
     * @param files Its Compose files; empty if it was deployed without them.
     * @param variables The names of its variables.
     */
    record DeployedFilesView(int version, List<ProjectOrigin.ComposeFile> files, List<String> variables) {}

    /** Returns the endpoint, given a project's path. A file may hold passwords, so it is for those who may deploy. */
    ApiEndpoint endpoint(String project) {
        return ApiEndpoint.reads(
                project + "/files",
                AccessLevel.OPERATOR,
                EndpointDoc.reads(
                        ElasticKinds.PROJECT.plural(),
                        "Returns the Compose files of a project's current version, and the names of their variables.",
                        DeployedFilesView.class),
                call -> {
                    call.caller().actor().require(TokenScope.Verb.UPDATE, ElasticKinds.PROJECT.plural());
                    String id = reader.local()
                            .find(ElasticKinds.PROJECT, call.variable("project"))
                            .id();
                    ProjectOrigin origin = origin(id);
                    return ApiResponse.json(new DeployedFilesView(
                            version(id).map(ProjectVersion::number).orElse(0),
                            origin.files(),
                            List.copyOf(origin.values().keySet())));
                });
    }

    /** Returns the definition for a pasted file or refuses it, and adds the warnings about it to a list. */
    ProjectDefinition translate(String project, String compose, String variables, List<String> warnings) {
        Map<String, String> kept = reader.local()
                .named(ElasticKinds.PROJECT, project)
                .map(found -> origin(found.id()).values())
                .orElse(Map.of());
        var pasted = new PastedProject(compose, variables, kept, hostFolders(project));
        var translation = pasted.translate(project);
        FieldChecks.require(
                translation.errors().isEmpty(), "compose", "has mistakes. " + String.join("\n", translation.errors()));
        FieldChecks.require(
                translation.builds().values().stream().allMatch(ComposeBuild::pullsFirst),
                "compose",
                "needs a build, which only the command line can run.");
        List<String> forgotten =
                translation.unset().stream().filter(kept::containsKey).toList();
        FieldChecks.require(
                forgotten.isEmpty(),
                "variables",
                "lack %s, which the file uses and the last deploy had. A line with only the name keeps its value, and NAME= makes it empty."
                        .formatted(String.join(", ", forgotten)));
        warnings.addAll(translation.warnings());
        return translation.definition().withOrigin(Optional.of(pasted.origin()));
    }

    /** A folder that the project has as a volume keeps that data. */
    private Predicate<Path> hostFolders(String project) {
        Resources resources = reader.local();
        Set<String> volumes = resources
                .named(ElasticKinds.PROJECT, project)
                .map(found -> found.spec().volumes().keySet())
                .orElse(Set.of());
        return path -> !volumes.contains(path.toString())
                && HostFolder.enclosing(HostFolderRules.allowed(resources), path.toString())
                        .isPresent();
    }

    private Optional<ProjectVersion> version(String project) {
        StoreView view = reader.local().view();
        return ProjectVersion.current(view, project)
                .or(() -> ProjectVersion.list(view, project).stream().findFirst());
    }

    private ProjectOrigin origin(String project) {
        return version(project)
                .flatMap(version -> version.open(project, seals).origin())
                .orElse(ProjectOrigin.of(List.of(), Map.of()));
    }
}
