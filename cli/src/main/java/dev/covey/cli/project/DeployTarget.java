package dev.covey.cli.project;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.model.guests.storage.HostFolder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** What a cluster already has for a project. It asks only when needed, and each question once. For one thread. */
final class DeployTarget {

    private final ApiClient client;
    private final Map<String, Api.ProjectInputs> inputs = new HashMap<>();

    DeployTarget(ApiClient client) {
        this.client = client;
    }

    boolean hasVolume(String project, String key) {
        try {
            return Api.Project.of(client.get(ApiRequests.of("projects", project))).volumes().stream()
                    .anyMatch(volume ->
                            volume.key().equals(key) && !volume.nodeName().isEmpty());
        } catch (CliException e) {
            if (e.exit() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    boolean isHostFolder(String project, Path path) {
        return HostFolder.enclosing(inputs(project).hostFolders(), path.toString())
                .isPresent();
    }

    /** Returns the sizes of the layers that need not be sent, by their digests. */
    Map<String, Long> layers(String project) {
        return inputs(project).layers().stream()
                .collect(Collectors.toMap(layer -> layer.digest(), layer -> layer.bytes()));
    }

    private Api.ProjectInputs inputs(String project) {
        return inputs.computeIfAbsent(
                project, _ -> Api.ProjectInputs.of(client.get(ApiRequests.of("projects", project) + "/inputs")));
    }
}
