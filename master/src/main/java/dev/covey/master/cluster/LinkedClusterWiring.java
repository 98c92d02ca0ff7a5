package dev.covey.master.cluster;

import dev.covey.master.cluster.fleet.ClusterLinkHandler;
import dev.covey.master.cluster.fleet.HttpsLinkedClusterForwarder;
import dev.covey.master.cluster.fleet.LinkedClusterCache;
import dev.covey.master.cluster.fleet.LinkedClusterPoller;
import dev.covey.master.cluster.fleet.RemoteClient;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.LinkedClusterForwarder;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.forwarding.EventStreamRelay;
import dev.covey.runtime.task.TaskRunner;

/** Wires up the API components that add linked clusters, poll them and forward requests to them. */
final class LinkedClusterWiring {

    private final ApiDependencies.Machine machine;
    private final StoreSealer seals;
    private final StoreReader reader;
    private final RemoteClient client;
    private final LinkedClusterCache cache = new LinkedClusterCache();

    LinkedClusterWiring(ApiDependencies dependencies, StoreReader reader) {
        this.machine = dependencies.machine();
        this.seals = dependencies.trust().seals();
        this.reader = reader;
        this.client = new RemoteClient(machine.time(), machine.tasks());
    }

    LinkedClusterCache cache() {
        return cache;
    }

    LinkedClusterForwarder forwarder() {
        return new HttpsLinkedClusterForwarder(client, seals, new EventStreamRelay(machine.tasks(), machine.clock()));
    }

    ClusterLinkHandler linking(CommandExecutor executor) {
        return new ClusterLinkHandler(executor, client, cache, seals, machine.ids());
    }

    TaskRunner.Cancel startPolling(TaskRunner tasks, CommandRunner commands) {
        return new LinkedClusterPoller(reader::local, client, seals, cache, machine.time(), commands).start(tasks);
    }
}
