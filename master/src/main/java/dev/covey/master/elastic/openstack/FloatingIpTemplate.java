package dev.covey.master.elastic.openstack;

import static dev.covey.master.elastic.openstack.HeatTemplate.attribute;
import static dev.covey.master.elastic.openstack.HeatTemplate.part;
import static dev.covey.master.elastic.openstack.HeatTemplate.reference;

import dev.covey.master.elastic.openstack.DesiredStack.ListenerConfig;
import dev.covey.master.elastic.openstack.DesiredStack.Server;
import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.model.json.Json;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the parts of a Heat template that expose a server without a load balancer. */
record FloatingIpTemplate(Server server, ListenerConfig listener) {

    private static final String PORT = "p_";
    private static final String ADDRESS = "a_";

    /** Adds the port and floating IP, and substitutes the address into the server's user data. */
    void addTo(ObjectNode resources, ObjectNode properties) {
        ObjectNode port = Json.object().put("network", server.network());
        port.set("security_groups", properties.remove("security_groups"));
        resources.set(PORT + server.id(), part("OS::Neutron::Port", port));
        if (!listener.publicNetwork().isEmpty()) {
            ObjectNode address = Json.object().put("floating_network", listener.publicNetwork());
            address.set("port_id", reference(PORT + server.id()));
            resources.set(ADDRESS + server.id(), part("OS::Neutron::FloatingIP", address));
        }
        properties.putArray("networks").addObject().set("port", reference(PORT + server.id()));
        Optional<JsonNode> userData = properties.optional("user_data");
        userData.ifPresent(text -> properties.set("user_data", userData(text)));
    }

    private ObjectNode userData(JsonNode text) {
        ObjectNode call = Json.object();
        ObjectNode replace = call.putObject("str_replace");
        replace.set("template", text);
        replace.putObject("params").set(ElasticWorkerSetup.HOST, host());
        return call;
    }

    private ObjectNode host() {
        return listener.publicNetwork().isEmpty()
                ? attribute(PORT + server.id(), "fixed_ips", 0, "ip_address")
                : attribute(ADDRESS + server.id(), "floating_ip_address");
    }
}
