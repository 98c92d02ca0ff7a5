package dev.covey.master.platform.trash;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.DisplayNames;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a caller has named in the trash. Several entries can have one name.
 *
 * @param text an entry's id, a name, or a thing's name or id after its sort, as in {@code volume/data}
 */
record TrashSelector(String text) {
    /**
     * Returns the matching entries that a caller may see, oldest first. Throws if they are none, or of several sorts.
     */
    List<Resource<TrashSpec, NoStatus>> find(Resources resources, CommandActor actor) {
        String name = DisplayNames.normalized(text);
        List<Resource<TrashSpec, NoStatus>> found = resources
                .get(CoreKinds.TRASH, text)
                .map(Stream::of)
                .orElseGet(() -> resources.stream(CoreKinds.TRASH)
                        .filter(entry -> entry.name().equals(name)
                                || qualified(entry).equals(name)
                                || text.equals(
                                        entry.spec().sort() + "/" + entry.spec().subjectId())))
                .filter(actor::sees)
                .toList();
        if (found.isEmpty()) {
            throw new ProblemException(
                    new Problem.NotFound(CoreKinds.TRASH, DisplayNames.abbreviated(text, DisplayNames.MAX_LENGTH)));
        }
        List<String> sorts =
                found.stream().map(TrashSelector::qualified).distinct().sorted().toList();
        if (sorts.size() > 1) {
            throw CommandPreconditions.conflict(
                    "ambiguous_name",
                    "The trash has several things with this name. Choose one of: %s."
                            .formatted(String.join(", ", sorts)));
        }
        return found;
    }

    private static String qualified(Resource<TrashSpec, NoStatus> entry) {
        return entry.spec().sort() + "/" + entry.name();
    }
}
