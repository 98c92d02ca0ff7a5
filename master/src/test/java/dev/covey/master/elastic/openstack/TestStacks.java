package dev.covey.master.elastic.openstack;

import dev.covey.master.elastic.openstack.DesiredStack.ListenerConfig;
import dev.covey.master.elastic.openstack.DesiredStack.Server;
import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.guests.groups.ObservedStack;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Orders of tests, for what both the stub and the lab have. */
final class TestStacks {

    static final String OWNER = "0b4f9a52-4cf5-4a63-8f6e-0d3b3f7c1d11";

    private TestStacks() {}

    static DesiredStack order(String name, Server... servers) {
        ListenerConfig config = new ListenerConfig("backend", "public", "example.test", "", 80, 8080, true, "/healthz");
        return new DesiredStack(name, OWNER, config, List.of(servers), Optional.empty());
    }

    /** Each server by itself, without a load balancer. */
    static DesiredStack scattered(String name, Server... servers) {
        ListenerConfig config = new ListenerConfig("backend", "public", "", "", 0, 443, false, "");
        return new DesiredStack(name, OWNER, config, List.of(servers), Optional.empty());
    }

    /** The same with a bastion. */
    static DesiredStack guarded(DesiredStack order) {
        return order.withBastion(Optional.of(new DesiredStack.Bastion("app-v1", "m1.tiny", "lab")));
    }

    static Server server(String id, String image) {
        return new Server(
                id,
                "web-" + id,
                image,
                "m1.tiny",
                "backend",
                "lab",
                "#!/bin/sh\necho hi " + ElasticWorkerSetup.HOST,
                false);
    }

    /** How one of the servers is. */
    static ObservedStack.Server serverOf(ObservedStack stack, String instance) {
        return Objects.requireNonNull(stack.servers().get(instance), instance);
    }

    static Server leaving(Server server) {
        return new Server(
                server.id(),
                server.name(),
                server.image(),
                server.flavor(),
                server.network(),
                server.keypair(),
                server.userData(),
                true);
    }
}
