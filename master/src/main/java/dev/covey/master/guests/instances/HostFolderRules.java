package dev.covey.master.guests.instances;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.storage.HostFolder;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.HostFolderItem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which worker a container with host folders runs on, and what it gets there. */
public record HostFolderRules(Resources resources, List<HostFolder> folders) {
    /** Returns the folders that any worker allows. */
    public static List<String> allowed(Resources resources) {
        return resources.stream(CoreKinds.NODE)
                .filter(node -> node.spec().serves(NodePurpose.INSTANCES))
                .flatMap(node -> node.spec().hostFolders().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns the id of a worker that allows all folders, or refuses them. Another worker's folder has other files, so
     * a service that has a worker keeps it.
     *
     * @param present id of that worker; empty for none
     */
    public String worker(String present) {
        var own = resources.get(CoreKinds.NODE, present);
        return own.map(Stream::of)
                .orElseGet(() -> resources.stream(CoreKinds.NODE))
                .filter(node -> node.spec().serves(NodePurpose.INSTANCES)
                        && forbidden(node.spec()).isEmpty())
                .min(Comparator.comparing(Resource::name))
                .orElseThrow(() -> own.map(this::refusal).orElseGet(this::refusal))
                .id();
    }

    /** Returns the folders as the worker with this id gets them, or throws unless that allows them. */
    List<HostFolderItem> items(String worker) {
        return folders.stream()
                .map(folder -> {
                    var node = resources.require(CoreKinds.NODE, worker);
                    String allowed = HostFolder.enclosing(node.spec().hostFolders(), folder.source())
                            .orElseThrow(() -> refusal(node));
                    return HostFolderItem.newBuilder()
                            .setAllowed(allowed)
                            .setBelow(
                                    folder.source().substring(allowed.length()).replaceFirst("^/", ""))
                            .setPath(folder.path())
                            .setReadOnly(folder.readOnly())
                            .build();
                })
                .toList();
    }

    private Optional<String> forbidden(NodeSpec node) {
        return sources()
                .filter(source ->
                        HostFolder.enclosing(node.hostFolders(), source).isEmpty())
                .findFirst();
    }

    private Stream<String> sources() {
        return folders.stream().map(HostFolder::source).distinct();
    }

    private ProblemException refusal(Resource<NodeSpec, NodeStatus> node) {
        return refusal("Its worker '%s' does not allow the folder %s."
                .formatted(node.name(), forbidden(node.spec()).orElse(describe())));
    }

    private ProblemException refusal() {
        return refusal("No worker allows %s.".formatted(describe()));
    }

    private static ProblemException refusal(String why) {
        return CommandPreconditions.conflict(
                "host_folder", why + " An administrator can allow that in the worker's settings (--host-folder).");
    }

    /** Names the folders, such as "the host folder /mnt/media". */
    public String describe() {
        List<String> all = sources().toList();
        return "the host folder%s %s".formatted(all.size() == 1 ? "" : "s", String.join(", ", all));
    }
}
