package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.InstanceRemoval;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.command.WriteHook;
import dev.covey.cli.output.TrashAdvice;
import dev.covey.runtime.time.Clock;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** Lets {@code covey instance delete} wait for a member of an elastic cluster, which is drained first. */
public final class InstanceDeletion implements WriteHook {

    @Mixin
    WaitOptions waitOptions = new WaitOptions();

    /** A cluster gives its next bastion the same name, so only the id says which instance is meant. */
    private Optional<String> memberId = Optional.empty();

    /** Empty for a member, which does not go to the trash. */
    private Optional<String> trashedName = Optional.empty();

    @Override
    public void before(GlobalOptions options, String name) {
        Optional<Api.Instance> found = find(options, name);
        memberId = found.filter(instance -> !instance.cluster().isEmpty()).map(Api.Instance::id);
        trashedName = found.filter(instance -> instance.cluster().isEmpty()).map(Api.Instance::name);
    }

    @Override
    public void deleted(GlobalOptions options, String name, String sentence) {
        if (trashedName.isPresent()) {
            options.output()
                    .deleted(name, TrashAdvice.deleted("Instance '%s'".formatted(name), "instance", trashedName.get()));
            return;
        }
        Optional<Api.Instance> member = memberId.flatMap(id -> find(options, id));
        String draining = "Instance '%s' is deleted once it has finished its requests.".formatted(name);
        if (member.isPresent() && waitOptions.wait) {
            options.output().note(draining);
            new InstanceRemoval(options.client(), waitOptions.waiter(options, Clock.system()))
                    .awaitInstance(member.get().id());
        }
        options.output().deleted(name, member.isEmpty() || waitOptions.wait ? sentence : draining);
    }

    private static Optional<Api.Instance> find(GlobalOptions options, String name) {
        try {
            return Optional.of(Api.Instance.of(options.client().get(ApiRequests.of("instances", name))));
        } catch (CliException e) {
            // It is gone, or the masters are; the deletion itself reports either.
            return Optional.empty();
        }
    }
}
