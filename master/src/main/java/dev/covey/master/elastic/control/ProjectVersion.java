package dev.covey.master.elastic.control;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Copyable;
import dev.covey.model.Key;
import dev.covey.model.SealedSecret;
import dev.covey.model.StateEnum;
import dev.covey.model.StoredAt;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One deploy of a project, in the row {@code e/project-version/PROJECT/NUMBER}.
 *
 * @param attempt the id of the operation that carries it out, a space, and the number of its attempt
 * @param definition the JSON of its {@link ProjectDefinition}, sealed for the project's row
 * @param images the id of each service's image, by the service's name
 * @param archives the ids of the images with its files
 * @param rollouts the version that each service has got so far, by the service's name
 * @param changes the names of the services that it adds, changes or removes
 * @param rollbackTo the version that it repeats, if a user has rolled back
 * @param why why it has failed; empty unless it has
 * @param volumes the id of each of its volumes, by the key and the name that its file gives
 */
@Copyable
@StoredAt(ProjectVersion.PREFIX)
public record ProjectVersion(
        int number,
        Instant createdAt,
        String actor,
        String attempt,
        DeployPhase phase,
        SealedSecret definition,
        Map<String, String> images,
        List<String> archives,
        Map<String, Integer> rollouts,
        List<String> changes,
        Optional<Integer> rollbackTo,
        String why,
        Map<String, String> volumes)
        implements ProjectVersionBuilder.With {

    /** The prefix of all these rows. */
    public static final String PREFIX = "e/project-version/";

    /** How far a deploy is. */
    public enum DeployPhase implements StateEnum {
        /** The services are getting the version. */
        DEPLOYING,
        /** All services have had the version and been healthy. */
        DEPLOYED,
        /** The version has failed, and the services are returning to the one before. */
        ROLLING_BACK,
        /** The version has failed, and all services are healthy with the one before. */
        ROLLED_BACK,
        /** The version has failed, and either there is no earlier one or that has failed too. */
        FAILED
    }

    /** Returns the kept versions of the project with this id, newest first. */
    public static List<ProjectVersion> list(StoreView view, String project) {
        return view.list(PREFIX + project + "/").stream()
                .map(row -> row.decode(ProjectVersion.class))
                .sorted(Comparator.comparingInt(ProjectVersion::number).reversed())
                .toList();
    }

    /** Returns the newest version of a project that was deployed completely. */
    public static Optional<ProjectVersion> current(StoreView view, String project) {
        return list(view, project).stream().filter(ProjectVersion::isDeployed).findFirst();
    }

    /** Returns whether it was deployed completely, so that a project can return to it. */
    public boolean isDeployed() {
        return phase == DeployPhase.DEPLOYED;
    }

    /** Returns its row, given the id of its project. */
    public String row(String project) {
        return PREFIX + project + "/" + number;
    }

    /** Opens its definition, given the id of its project. */
    public ProjectDefinition open(String project, StoreSealer seals) {
        return open(project, (SecretUnsealer) seals::open);
    }

    /** The same for a controller. */
    public ProjectDefinition open(String project, SecretUnsealer seals) {
        return StoredJson.read(
                Json.utf8(seals.open(new Key(ElasticKinds.PROJECT, project).specRow(), definition)),
                ProjectDefinition.class);
    }
}
