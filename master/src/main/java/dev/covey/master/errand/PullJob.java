package dev.covey.master.errand;

import dev.covey.master.command.instances.StartPull;
import dev.covey.master.command.instances.StartSnapshot;
import dev.covey.master.control.operations.Job;
import dev.covey.master.control.operations.JobContext;
import dev.covey.master.provision.Login;
import dev.covey.master.provision.Vault;
import dev.covey.master.scheduler.Need;
import dev.covey.master.scheduler.Scheduler;
import dev.covey.master.scheduler.Workers;
import dev.covey.model.InstanceSpec.Placement;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.Errand;
import dev.covey.wire.v1.Pull;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Pulls an image from a registry through one worker, so that all workers run the same copy. One
 * that is left half-way is begun again.
 */
public record PullJob(Parcels parcels, Vault passwords) implements Job {

    private static final String PULL = "Pull it from the registry";

    @Override
    public String type() {
        return StartPull.TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(PULL, Parcels.STAGE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException, IOException {
        Map<String, String> asked = context.spec().parameters();
        String name = Objects.requireNonNull(asked.get(StartSnapshot.IMAGE));
        String reference = Objects.requireNonNull(asked.get(StartPull.REFERENCE));
        context.stage(PULL);
        String worker = worker(context.resources(), asked.getOrDefault(StartPull.NODE, ""));
        Pull.Builder pull = Pull.newBuilder().setReference(reference);
        String user = asked.getOrDefault(StartPull.USER, "");
        if (!user.isEmpty()
                && passwords.take(context.operation()) instanceof Login.Password known) {
            pull.setUser(user).setPassword(known.value());
        }
        parcels.fetch(context, worker, Errand.newBuilder().setPull(pull), name);
        return "image " + name;
    }

    private static String worker(Resources resources, String wished) {
        Scheduler scheduler = new Workers(resources, _ -> false).scheduler();
        Need need =
                new Need(0, 0, 0, Set.of(), false, false, new Placement(wished, "", "", ""), Set.of());
        return scheduler
                .place(need)
                .orElseThrow(
                        () ->
                                new ProblemException(
                                        new Problem.Failed("no_worker", scheduler.why(need))))
                .id();
    }
}
