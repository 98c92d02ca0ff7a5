package dev.covey.master.elastic.projects;

import dev.covey.master.platform.api.PlanView;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a deploy would change.
 *
 * @param changes One entry for each service and job, and for each volume and domain that changes.
 * @param notes Sentences about what differs from Docker, and about what stays behind.
 * @param takeovers Sentences about what the deploy takes from somebody else. If there are any, it needs takeOver.
 * @param destroys Sentences about what cannot be undone. If there are any, the deploy needs destroyData=true.
 * @param uploads The digests of the archives and built images that must be uploaded first.
 * @param architecture That of the workers, for which images must be built; empty if it is unknown.
 */
record ProjectPlanView(
        String project,
        List<ProjectChange> changes,
        List<String> notes,
        List<String> takeovers,
        List<String> destroys,
        List<String> uploads,
        String architecture) {

    /** What happens to a part of a project. */
    enum ChangeAction {
        CREATE,
        UPDATE,
        DELETE,
        UNCHANGED
    }

    /**
     * One part of the project.
     *
     * @param kind service, job, volume or domain
     * @param name Its name in the cluster.
     * @param fields The settings that change. The values of variables and files are never shown.
     */
    record ProjectChange(ChangeAction action, String kind, String name, List<PlanView.FieldChange> fields) {}

    /** Returns a copy with further notes before its own. */
    ProjectPlanView noting(List<String> more) {
        return new ProjectPlanView(
                project,
                changes,
                Stream.concat(more.stream(), notes.stream()).toList(),
                takeovers,
                destroys,
                uploads,
                architecture);
    }
}
