package dev.covey.node.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.cluster.ReaddressCommand;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.json.Json;
import dev.covey.node.contact.PendingAddresses;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.recovery.StoppedMaster;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.KeySpaceView;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;

/** Makes {@code covey node readdress} record the addresses on this master if it has no quorum. */
final class OfflineReaddressCommand extends ReaddressCommand {

    /** The part of a node's API form that this command needs. */
    private record KnownNode(String id, String name, Set<NodeRole> roles, List<NodeLink> links) {

        boolean mayVote() {
            return roles.stream().anyMatch(NodeRole::mayVote);
        }
    }

    @Override
    public void run() {
        try {
            super.run();
        } catch (CliException e) {
            DataDirectory directory = new DataDirectory(options.dataDirectory());
            if (e.exit() != ExitCode.UNAVAILABLE
                    || options.isRemote()
                    || !Files.isReadable(directory.root())
                    || directory.node().filter(NodeFile::master).isEmpty()) {
                throw e;
            }
            record(directory);
        }
    }

    private void record(DataDirectory directory) {
        List<NodeLink> wanted = links.links();
        FieldChecks.require(!wanted.isEmpty(), "links", "must include at least one address.");
        List<KnownNode> nodes = directory.isHeld() ? fromApi(directory) : fromDisk(directory);
        KnownNode found = nodes.stream()
                .filter(each -> each.id().equals(node) || each.name().equals(node))
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.NOT_FOUND, "This master's copy of the database has no node '%s'.".formatted(node)));
        PendingAddresses pending = new PendingAddresses(directory);
        pending.put(new PendingAddresses.Change(found.id(), found.links(), wanted));
        Set<String> moved = pending.all().keySet();
        List<String> unchanged = nodes.stream()
                .filter(each -> each.mayVote() && !moved.contains(each.id()))
                .map(each -> "'%s' (%s)"
                        .formatted(each.name(), each.links().getFirst().address()))
                .toList();
        options.output()
                .done(
                        Json.object()
                                .put("id", found.id())
                                .put("name", found.name())
                                .put("pending", true),
                        "The new addresses of '%s' are recorded on this master. It uses them while it runs, and saves them in the cluster once there is a quorum."
                                .formatted(found.name()));
        options.output()
                .note(
                        unchanged.isEmpty()
                                ? "On each worker that does not follow, run 'covey reconnect HOST'"
                                        + " with a master's new address."
                                : "If these have moved too, readdress them here as well: "
                                        + String.join(", ", unchanged)
                                        + ".");
    }

    private static List<KnownNode> fromApi(DataDirectory directory) {
        return Api.NodeList.of(NodeRunner.client(directory).list("/v1/clusters/self/nodes")).items().stream()
                .map(item -> new KnownNode(
                        item.id(),
                        item.name(),
                        Set.copyOf(List.of(Json.read(item.rolesJson(), NodeRole[].class))),
                        List.of(Json.read(item.linksJson(), NodeLink[].class))))
                .toList();
    }

    private static List<KnownNode> fromDisk(DataDirectory directory) {
        try (DirectoryLock _ = directory.lock()) {
            String self = NodeRunner.requireNode(directory).nodeId();
            var contents = new StoppedMaster(directory, self).store().read(directory.store());
            return new Resources(new KeySpaceView(contents.keys()))
                    .list(CoreKinds.NODE).stream()
                            .map(each -> new KnownNode(
                                    each.id(),
                                    each.name(),
                                    each.spec().roles(),
                                    each.spec().links()))
                            .toList();
        }
    }
}
