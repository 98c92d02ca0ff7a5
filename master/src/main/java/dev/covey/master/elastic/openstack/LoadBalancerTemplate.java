package dev.covey.master.elastic.openstack;

import static dev.covey.master.elastic.openstack.HeatTemplate.attribute;
import static dev.covey.master.elastic.openstack.HeatTemplate.parameter;
import static dev.covey.master.elastic.openstack.HeatTemplate.part;
import static dev.covey.master.elastic.openstack.HeatTemplate.reference;

import dev.covey.master.elastic.openstack.DesiredStack.ListenerConfig;
import dev.covey.model.json.Json;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the parts of a Heat template that expose its servers through a load balancer.
 *
 * @param name of the stack
 */
record LoadBalancerTemplate(String name, ListenerConfig listener) {

    static final String BALANCER = "balancer";
    static final String LISTENER = "listener";
    static final String POOL = "pool";
    static final String PUBLIC_ADDRESS = "public_address";
    static final String RECORD = "record";

    private static final int CHECK_EVERY_SECONDS = 5;
    private static final int ANSWER_WITHIN_SECONDS = 3;
    private static final int CHECKS_TO_TURN = 3;
    private static final int KEEP_RECORD_SECONDS = 60;

    /** Returns the load balancer's DNS name without a trailing dot; empty for none. */
    static String domain(DesiredStack order) {
        String zone = order.listener().dnsZone().replaceAll("\\.$", "");
        return zone.isEmpty() ? "" : label(order.name(), order.listener()) + "." + zone;
    }

    private static String label(String stack, ListenerConfig config) {
        return config.dnsName().isEmpty() ? stack : config.dnsName();
    }

    void addTo(ObjectNode resources) {
        ObjectNode balancer = Json.object().put("name", name);
        balancer.set("vip_subnet", parameter(HeatTemplate.subnet(listener.network())));
        resources.set(BALANCER, part("OS::Octavia::LoadBalancer", balancer));
        resources.set(LISTENER, listenerResource());
        resources.set(POOL, pool());
        resources.set("monitor", monitor());
        if (!listener.publicNetwork().isEmpty()) {
            resources.set(PUBLIC_ADDRESS, publicAddress());
        }
        if (!listener.dnsZone().isEmpty()) {
            resources.set(RECORD, dnsRecord());
        }
    }

    private String protocol() {
        return listener.http() ? "HTTP" : "TCP";
    }

    private ObjectNode listenerResource() {
        ObjectNode properties = Json.object().put("protocol", protocol()).put("protocol_port", listener.port());
        properties.set("loadbalancer", reference(BALANCER));
        return part("OS::Octavia::Listener", properties);
    }

    private ObjectNode pool() {
        ObjectNode properties = Json.object().put("protocol", protocol()).put("lb_algorithm", "LEAST_CONNECTIONS");
        properties.set("listener", reference(LISTENER));
        return part("OS::Octavia::Pool", properties);
    }

    private ObjectNode monitor() {
        ObjectNode properties = Json.object()
                .put("delay", CHECK_EVERY_SECONDS)
                .put("timeout", ANSWER_WITHIN_SECONDS)
                .put("max_retries", CHECKS_TO_TURN);
        properties.set("pool", reference(POOL));
        if (listener.healthPath().isEmpty()) {
            properties.put("type", "TCP");
        } else {
            properties
                    .put("type", "HTTP")
                    .put("url_path", listener.healthPath())
                    .put("expected_codes", "200-399");
        }
        return part("OS::Octavia::HealthMonitor", properties);
    }

    private ObjectNode publicAddress() {
        ObjectNode properties = Json.object().put("floating_network", listener.publicNetwork());
        properties.set("port_id", attribute(BALANCER, "vip_port_id"));
        return part("OS::Neutron::FloatingIP", properties);
    }

    private ObjectNode dnsRecord() {
        String zone = listener.dnsZone().replaceAll("\\.$", "") + ".";
        ObjectNode properties = Json.object()
                .put("zone", zone)
                .put("name", label(name, listener) + "." + zone)
                .put("type", "A")
                .put("ttl", KEEP_RECORD_SECONDS);
        properties
                .putArray("records")
                .add(
                        listener.publicNetwork().isEmpty()
                                ? attribute(BALANCER, "vip_address")
                                : attribute(PUBLIC_ADDRESS, "floating_ip_address"));
        return part("OS::Designate::RecordSet", properties);
    }
}
