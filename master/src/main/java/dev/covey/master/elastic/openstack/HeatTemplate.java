package dev.covey.master.elastic.openstack;

import dev.covey.master.elastic.openstack.DesiredStack.ListenerConfig;
import dev.covey.master.elastic.openstack.DesiredStack.Server;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a desired stack as a flat Heat template with one server for each instance.
 *
 * @param digest equal for two templates only if their desired stacks are equal
 * @param networks the networks whose subnets must be passed as template parameters, named by {@link #subnet}
 */
record HeatTemplate(ObjectNode tree, String digest, Set<String> networks) {

    /** Resource name prefix, followed by the instance's id. */
    static final String SERVER = "s_";

    static final String MEMBER = "m_";

    /** The public address of the bastion. */
    static final String BASTION_ADDRESS = "bastion_address";

    private static final String BASTION_FIREWALL = "bastion_firewall";
    private static final String BASTION_PORT = "bastion_port";
    private static final int USUAL_WEIGHT = 1;
    private static final String SSH_PORT = "22";

    /** Builds the template for a desired stack, independent of the order of its servers. */
    static HeatTemplate of(DesiredStack order) {
        ObjectNode tree = Json.object();
        tree.put("heat_template_version", "2018-08-31");
        tree.put("description", "An elastic cluster of Covey");
        ObjectNode parameters = tree.putObject("parameters");
        Set<String> networks = networks(order);
        networks.forEach(each -> parameters.putObject(subnet(each)).put("type", "string"));
        ObjectNode resources = tree.putObject("resources");
        ListenerConfig config = order.listener();
        if (config.isBalanced()) {
            new LoadBalancerTemplate(order.name(), config).addTo(resources);
        }
        resources.set("firewall", firewall(order));
        order.bastion().ifPresent(b -> bastion(resources, order, b));
        for (Server server : sorted(order.servers())) {
            ObjectNode properties = server(server, parameters);
            if (config.isBalanced()) {
                resources.set(MEMBER + server.id(), member(server, config));
            } else {
                new FloatingIpTemplate(server, config).addTo(resources, properties);
            }
            resources.set(SERVER + server.id(), part("OS::Nova::Server", properties));
        }
        return new HeatTemplate(tree, Sha256Digests.hex(Json.bytes(tree)), networks);
    }

    private static List<Server> sorted(List<Server> servers) {
        return servers.stream().sorted(Comparator.comparing(Server::id)).toList();
    }

    private static Set<String> networks(DesiredStack order) {
        Set<String> networks = new TreeSet<>();
        networks.add(order.listener().network());
        order.servers().forEach(server -> networks.add(server.network()));
        return networks;
    }

    /** Returns the name of the parameter that holds a network's subnet id. */
    static String subnet(String network) {
        return "subnet_" + shortDigest(network);
    }

    private static String shortDigest(String text) {
        return Sha256Digests.hex(text).substring(0, 32);
    }

    private static ObjectNode firewall(DesiredStack order) {
        ObjectNode properties = Json.object().put("description", "Servers of " + order.name());
        var rules = properties.putArray("rules");
        String port = String.valueOf(order.listener().instancePort());
        rules.add(opened(port));
        boolean hasKeys = order.servers().stream().anyMatch(s -> !s.keypair().isEmpty());
        if (order.bastion().isPresent()) {
            ObjectNode ssh = opened(SSH_PORT).put("remote_mode", "remote_group_id");
            rules.add(ssh.set("remote_group_id", reference(BASTION_FIREWALL)));
        } else if (hasKeys && !port.equals(SSH_PORT)) {
            rules.add(opened(SSH_PORT));
        }
        return part("OS::Neutron::SecurityGroup", properties);
    }

    /** Adds the bastion with its security group, port and floating IP. */
    private static void bastion(ObjectNode resources, DesiredStack order, DesiredStack.Bastion of) {
        ObjectNode wall = Json.object().put("description", "Bastion of " + order.name());
        wall.putArray("rules").add(opened(SSH_PORT));
        resources.set(BASTION_FIREWALL, part("OS::Neutron::SecurityGroup", wall));
        ObjectNode port = Json.object().put("network", order.listener().network());
        port.putArray("security_groups").add(reference(BASTION_FIREWALL));
        resources.set(BASTION_PORT, part("OS::Neutron::Port", port));
        ObjectNode server = Json.object()
                .put("name", order.name() + "-bastion")
                .put("image", of.image())
                .put("flavor", of.flavor())
                .put("key_name", of.keypair())
                .put("image_update_policy", "REPLACE")
                .put("flavor_update_policy", "REPLACE");
        server.putArray("networks").addObject().set("port", reference(BASTION_PORT));
        resources.set("bastion", part("OS::Nova::Server", server));
        ObjectNode address =
                Json.object().put("floating_network", order.listener().publicNetwork());
        address.set("port_id", reference(BASTION_PORT));
        resources.set(BASTION_ADDRESS, part("OS::Neutron::FloatingIP", address));
    }

    private static ObjectNode opened(String port) {
        return Json.object().put("protocol", "tcp").put("port_range_min", port).put("port_range_max", port);
    }

    private static ObjectNode server(Server server, ObjectNode parameters) {
        ObjectNode properties = Json.object()
                .put("name", server.name())
                .put("image", server.image())
                .put("flavor", server.flavor())
                .put("image_update_policy", "REPLACE")
                .put("flavor_update_policy", "REPLACE");
        properties.putArray("networks").addObject().put("network", server.network());
        properties.putArray("security_groups").add(reference("firewall"));
        properties.putObject("metadata").put("covey-instance", server.id());
        if (!server.keypair().isEmpty()) {
            properties.put("key_name", server.keypair());
        }
        if (!server.userData().isEmpty()) {
            properties.put("user_data_format", "RAW");
            properties.set("user_data", shared(server.userData(), parameters));
        }
        return properties;
    }

    /** Shares identical user data through a parameter, because Heat limits templates to 512 KiB. */
    private static ObjectNode shared(String userData, ObjectNode parameters) {
        String name = "data_" + shortDigest(userData);
        parameters.putObject(name).put("type", "string").put("hidden", true).put("default", userData);
        return parameter(name);
    }

    private static ObjectNode member(Server server, ListenerConfig config) {
        String from = SERVER + server.id();
        ObjectNode properties = Json.object()
                .put("protocol_port", config.instancePort())
                .put("weight", server.leaving() ? 0 : USUAL_WEIGHT);
        properties.set("pool", reference("pool"));
        properties.set("address", attribute(from, "networks", server.network(), 0));
        // The balancer may be in another network than the server.
        properties.set("subnet", parameter(subnet(server.network())));
        return part("OS::Octavia::PoolMember", properties);
    }

    /** Returns a resource definition. */
    static ObjectNode part(String type, ObjectNode properties) {
        ObjectNode part = Json.object().put("type", type);
        part.set("properties", properties);
        return part;
    }

    /** Returns a {@code get_param} call. */
    static ObjectNode parameter(String name) {
        return Json.object().put("get_param", name);
    }

    /** Returns a {@code get_resource} call. */
    static ObjectNode reference(String part) {
        return Json.object().put("get_resource", part);
    }

    /** Returns a {@code get_attr} call. */
    static ObjectNode attribute(String part, Object... path) {
        ObjectNode call = Json.object();
        var steps = call.putArray("get_attr").add(part);
        for (Object step : path) {
            steps.add(Json.readTree(Json.bytes(step)));
        }
        return call;
    }
}
