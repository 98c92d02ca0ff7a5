package dev.covey.node.recovery;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.node.contact.EpochClient;
import dev.covey.node.contact.EpochClient.EpochReply;
import dev.covey.node.contact.ReplicaPosition;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.store.OfflineStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects the state of all masters and builds a recovery plan. Changes nothing; blocks for some seconds.
 *
 * @param node this master
 * @param epochs asks the others
 */
public record RecoveryPlanner(DataDirectory directory, NodeFile node, EpochClient epochs) {

    private static final String CLUSTER = "/v1/clusters/self/";

    /** Throws unless this node is a master. */
    public void needMaster() {
        if (!node.master()) {
            throw new ProblemException(new Problem.Conflict(
                    "no_master",
                    "Node '%s' is not a master and lacks the cluster's keys. Run this on a surviving master, or use 'covey backup restore'."
                            .formatted(node.name())));
        }
    }

    /** Plans from the running node's API; returns empty if it has not loaded its database. */
    public Optional<RecoveryPlan> planFromApi(ApiClient client) {
        ApiReply reply = client.get("/v1/epoch");
        Api.NodeList nodes = Api.NodeList.of(client.list(CLUSTER + "nodes"));
        if (nodes.items().stream().noneMatch(each -> each.id().equals(node.nodeId()))) {
            return Optional.empty();
        }
        List<RecoveryPeer> others =
                RecoveryPeer.of(nodes, Api.InboundList.of(client.list(CLUSTER + "inbounds")), node.nodeId());
        OptionalLong stale = reply.staleSeconds()
                .map(text -> OptionalLong.of(Long.parseLong(text)))
                .orElse(OptionalLong.empty());
        ReplicaPosition position = Json.read(reply.body(), ReplicaPosition.class);
        Set<String> voters = Api.Masters.of(client.get(CLUSTER + "masters")).items().stream()
                .filter(member -> member.voter())
                .map(member -> member.node())
                .collect(Collectors.toSet());
        return Optional.of(plan(LocalReplica.of(position, voters, stale), others));
    }

    /** Returns the error for a running node that has not loaded its database. */
    public ProblemException unread() {
        return new ProblemException(new Problem.Conflict(
                "database_unread",
                "The running node has not loaded its database. Stop it ('systemctl stop covey') and try"
                        + " again to read the database from disk."));
    }

    /** Plans from the database on disk while the node is stopped. */
    public RecoveryPlan planFromDisk(OfflineStore.Contents survivor) {
        Resources resources = new Resources(new KeySpaceView(survivor.keys()));
        List<RecoveryPeer> others = RecoveryPeer.of(resources, node.nodeId());
        return plan(LocalReplica.of(survivor), others);
    }

    /** Reads the database from disk; it must be intact. */
    public OfflineStore.Contents survivor() {
        return new StoppedMaster(directory, node.nodeId()).store().read(directory.store());
    }

    private RecoveryPlan plan(LocalReplica own, List<RecoveryPeer> candidates) {
        List<EpochReply> heard =
                epochs.ask(candidates.stream().map(RecoveryPeer::masterAddress).toList());
        List<RecoveryPlan.Other> others = new ArrayList<>();
        for (int i = 0; i < candidates.size(); i++) {
            others.add(new RecoveryPlan.Other(candidates.get(i), heard.get(i)));
        }
        return new RecoveryPlan(node, own, others);
    }
}
