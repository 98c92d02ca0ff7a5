package dev.covey.master.api;

import dev.covey.master.api.door.Abroad;
import dev.covey.master.api.forward.Relay;
import dev.covey.master.api.forward.RemoteForwarder;
import dev.covey.master.api.read.Reader;
import dev.covey.master.api.resource.Desk;
import dev.covey.master.api.resource.Linking;
import dev.covey.master.command.Seals;
import dev.covey.master.fleet.Lookout;
import dev.covey.master.fleet.RemoteClient;
import dev.covey.master.fleet.Sights;
import dev.covey.runtime.task.TaskRunner;

/**
 * Wires up the API components that link to other clusters, poll them and forward requests to them.
 */
final class LinkedClusters {

    private final ApiPorts.Machine machine;
    private final Seals seals;
    private final Reader reader;
    private final RemoteClient client;
    private final Sights sights = new Sights();

    LinkedClusters(ApiPorts ports, Reader reader) {
        this.machine = ports.machine();
        this.seals = ports.trust().seals();
        this.reader = reader;
        this.client = new RemoteClient(machine.time(), machine.tasks());
    }

    Sights sights() {
        return sights;
    }

    Abroad forwarder() {
        return new RemoteForwarder(client, seals, new Relay(machine.tasks(), machine.clock()));
    }

    Linking linking(Desk desk) {
        return new Linking(desk, client, sights, seals, machine.ids());
    }

    TaskRunner.Cancel look(TaskRunner tasks) {
        return new Lookout(reader::local, client, seals, sights, machine.time()).start(tasks);
    }
}
