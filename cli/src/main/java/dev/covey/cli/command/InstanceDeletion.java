package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.InstanceRemoval;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** Lets {@code covey instance delete} wait for a member of an elastic cluster, which is drained first. */
final class InstanceDeletion implements WriteHook {

    @Mixin
    WaitOptions waitOptions = new WaitOptions();

    @Override
    public void deleted(GlobalOptions options, String name, String sentence) {
        Optional<JsonNode> member = remaining(options, name);
        String draining = "Instance '%s' is deleted once it has finished its requests.".formatted(name);
        if (member.isPresent() && waitOptions.wait) {
            options.output().note(draining);
            new InstanceRemoval(options.client(), ApiRequests.parseDuration(waitOptions.timeout))
                    .awaitInstance(member.get().path("id").asString());
        }
        options.output().deleted(name, member.isEmpty() || waitOptions.wait ? sentence : draining);
    }

    private static Optional<JsonNode> remaining(GlobalOptions options, String name) {
        try {
            return Optional.of(options.client()
                            .get(ApiRequests.of("instances", name))
                            .json())
                    .filter(instance -> !instance.path("cluster").asString("").isEmpty());
        } catch (CliException e) {
            // It is gone, or the masters are; the deletion is accepted either way.
            return Optional.empty();
        }
    }
}
