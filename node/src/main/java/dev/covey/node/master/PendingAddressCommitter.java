package dev.covey.node.master;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.json.Json;
import dev.covey.node.contact.PendingAddresses;
import dev.covey.node.contact.PendingAddresses.Change;
import dev.covey.runtime.resource.Resources;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the address changes that this master recorded while it had no quorum, as soon as the quorum is back. Blocks;
 * for one thread.
 *
 * @param fresh returns a view that a majority confirms, if there is one
 */
record PendingAddressCommitter(PendingAddresses pending, Supplier<Optional<Resources>> fresh, LocalApiClient api)
        implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(PendingAddressCommitter.class);

    @Override
    public void run() {
        Collection<Change> changes = pending.all().values();
        if (!changes.isEmpty()) {
            fresh.get().ifPresent(resources -> changes.forEach(change -> commit(change, resources)));
        }
    }

    private void commit(Change change, Resources resources) {
        Optional<List<NodeLink>> links = resources
                .get(CoreKinds.NODE, change.node())
                .map(node -> node.spec().links());
        if (!links.equals(Optional.of(change.previous())) || change.links().equals(change.previous())) {
            LOG.info("node {} has no pending addresses any more", change.node());
            pending.remove(change.node());
            return;
        }
        Api.UpdateNodeRequest body = new Api.UpdateNodeRequest()
                .links(change.links().stream()
                        .map(link ->
                                Api.UpdateNodeRequest.Link.of(Json.tree(link).removeNulls()))
                        .toList());
        try {
            // The machine has moved already, and nobody is there to confirm what that ends.
            api.client()
                    .confirmingWith(losses -> losses.forEach(loss -> LOG.warn("{}", loss)))
                    .patch("/v1/clusters/self/nodes/" + change.node(), body);
        } catch (CliException e) {
            LOG.warn("cannot save the new addresses of node {} yet: {}", change.node(), e.getMessage());
        }
    }
}
