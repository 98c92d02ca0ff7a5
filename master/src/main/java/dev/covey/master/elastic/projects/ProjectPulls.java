package dev.covey.master.elastic.projects;

import dev.covey.master.guests.images.ImagePull;
import dev.covey.master.guests.images.ImagePullJob;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.guests.storage.ImageReference;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Pulls the images of one deploy, a few at a time. Used once, on the job's thread. */
final class ProjectPulls implements Closeable {

    private static final int AT_ONCE = 3;

    private final ImagePullJob images;
    private final JobCommandRunner steps;
    private final JobContext job;
    private final Map<ImagePull, ImagePullJob.BegunPull> begun = new HashMap<>();

    ProjectPulls(ImagePullJob images, JobCommandRunner steps, JobContext job) {
        this.images = images;
        this.steps = steps;
        this.job = job;
    }

    /** Returns the id of each service's image, given the pull of each. Blocks. */
    Map<String, String> all(Map<String, ImagePull> pulls) throws InterruptedException {
        List<ImagePull> distinct = pulls.values().stream().distinct().toList();
        Map<ImagePull, String> ids = new HashMap<>();
        for (int i = 0; i < distinct.size(); i++) {
            ImagePull pull = distinct.get(i);
            // A resumed job may have the results of the others already.
            List<ImagePull> next =
                    distinct.subList(i, job.isResumed() ? i + 1 : Math.min(distinct.size(), i + AT_ONCE));
            ids.put(pull, steps.once(job, "pull " + pull.reference() + " " + pull.login(), () -> finishFirst(next)));
        }
        return pulls.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> Objects.requireNonNull(ids.get(each.getValue()))));
    }

    /** The tags of one repository take turns, because they share most of their layers. */
    private String finishFirst(List<ImagePull> next) throws InterruptedException {
        Set<String> repositories = new HashSet<>();
        for (ImagePull pull : next) {
            if (repositories.add(new ImageReference(pull.reference()).repository()) && !begun.containsKey(pull)) {
                begun.put(pull, images.begin(job, pull));
            }
        }
        try (var first = Objects.requireNonNull(begun.remove(next.getFirst()))) {
            return first.finish();
        } catch (IOException e) {
            throw ProjectOperations.failed(
                    "image_pull",
                    "Cannot pull %s: %s.".formatted(next.getFirst().reference(), e.getMessage()));
        }
    }

    @Override
    public void close() throws IOException {
        for (var pull : begun.values()) {
            pull.close();
        }
    }
}
