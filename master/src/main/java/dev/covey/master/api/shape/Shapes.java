package dev.covey.master.api.shape;

import dev.covey.master.api.read.Reading;
import dev.covey.model.AdminSpec;
import dev.covey.model.AuditSpec;
import dev.covey.model.CloudSpec;
import dev.covey.model.ClusterSpec;
import dev.covey.model.DomainSpec;
import dev.covey.model.EventSpec;
import dev.covey.model.FlavorSpec;
import dev.covey.model.ImageSpec;
import dev.covey.model.InboundSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.JoinRequest;
import dev.covey.model.JoinStringSpec;
import dev.covey.model.JoinStringStatus;
import dev.covey.model.KeypairSpec;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.Meta;
import dev.covey.model.NetworkSpec;
import dev.covey.model.NodeSpec;
import dev.covey.model.OperationSpec;
import dev.covey.model.Resource;
import dev.covey.model.RouteSpec;
import dev.covey.model.SegmentSpec;
import dev.covey.model.SessionSpec;
import dev.covey.model.Spec;
import dev.covey.model.Status;
import dev.covey.model.TokenSpec;
import dev.covey.model.UserSpec;
import dev.covey.model.json.Json;
import dev.covey.model.json.Words;
import dev.covey.pki.x509.Fingerprint;
import dev.covey.runtime.resource.Resources;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Shows resources of one view. For one thread. */
public final class Shapes {

    private final FleetShapes fleet;
    private final VpnShapes vpn;
    private final InstanceShapes instances;

    /** Shows what a view has, with what is live. */
    public Shapes(Resources resources, Live live) {
        this(resources, live, () -> new QuorumState(live.quorum().view(), true));
    }

    /** Shows a reading; one that no majority has confirmed shows no active master. */
    public Shapes(Reading reading, Live live) {
        this(
                reading.resources(),
                live,
                () -> new QuorumState(live.quorum().view(), reading.confirmed()));
    }

    /** Shows a view with a given state of the quorum. */
    public Shapes(Resources resources, Live live, Supplier<QuorumState> quorum) {
        this.fleet = new FleetShapes(resources, live, quorum);
        this.vpn = new VpnShapes(resources, live);
        this.instances = new InstanceShapes(resources);
    }

    /** Any resource. */
    public ObjectNode of(Resource<? extends Spec, ? extends Status> resource) {
        ObjectNode shape = meta(resource);
        switch (resource.spec()) {
            case ClusterSpec cluster -> fleet.cluster(shape, cluster, resource);
            case NodeSpec node -> fleet.node(shape, node, resource);
            case JoinStringSpec string -> joinString(shape, string, resource.status());
            case InboundSpec inbound -> vpn.inbound(shape, inbound, resource);
            case RouteSpec route -> vpn.route(shape, route, resource);
            case UserSpec user -> vpn.user(shape, user, resource);
            case ImageSpec image -> InstanceShapes.image(shape, image);
            case FlavorSpec flavor -> InstanceShapes.flavor(shape, flavor);
            case CloudSpec cloud -> InstanceShapes.cloud(shape, cloud);
            case KeypairSpec keypair -> shape.put("publicKey", keypair.publicKey());
            case DomainSpec _ -> instances.domain(shape, resource);
            case NetworkSpec network -> instances.network(shape, network, resource.id());
            case SegmentSpec segment ->
                    shape.put("network", segment.network()).put("node", segment.node());
            case InstanceSpec instance -> instances.instance(shape, instance, resource);
            case LoadBalancerSpec balancer -> instances.balancer(shape, balancer, resource.id());
            case OperationSpec operation -> operation(shape, operation, resource.status());
            case EventSpec event -> event(shape, event);
            case AdminSpec admin ->
                    shape.put("role", Words.of(admin.role()))
                            .put("mustChangePassword", admin.mustChangePassword());
            case TokenSpec token -> token(shape, token);
            case AuditSpec line -> audit(shape, line);
            case SessionSpec session ->
                    shape.put("admin", session.admin())
                            .put("expiresAt", session.expiresAt().toString());
        }
        return shape;
    }

    private static ObjectNode meta(Resource<?, ?> resource) {
        Meta meta = resource.meta();
        ObjectNode shape = Json.object();
        shape.put("id", meta.id());
        shape.put("name", meta.name());
        shape.put("generation", meta.generation());
        shape.put("createdAt", meta.createdAt().toString());
        ObjectNode labels = shape.putObject("labels");
        new TreeMap<>(meta.labels()).forEach(labels::put);
        shape.put("revision", resource.revision());
        return shape;
    }

    /** Adds a list of the words of an enumeration. */
    static void words(ObjectNode shape, String name, Collection<? extends Enum<?>> values) {
        var list = shape.putArray(name);
        values.stream().sorted().forEach(v -> list.add(Words.of(v)));
    }

    /** Adds a list of texts. */
    static void texts(ObjectNode shape, String name, Collection<String> values) {
        var list = shape.putArray(name);
        values.forEach(list::add);
    }

    private static void joinString(
            ObjectNode shape, JoinStringSpec string, Optional<? extends Status> status) {
        words(shape, "roles", string.roles());
        shape.put("expiresAt", string.expiresAt().toString());
        shape.put("uses", string.uses());
        shape.put("cidr", string.cidr());
        shape.put("approval", string.approval());
        ObjectNode inner = shape.putObject("status");
        JoinStringStatus now =
                status.map(JoinStringStatus.class::cast).orElse(JoinStringStatus.NONE);
        texts(inner, "usedBy", now.usedBy());
        ArrayNode requests = inner.putArray("requests");
        now.requests().forEach(r -> request(requests.addObject(), r));
    }

    private static void request(ObjectNode shape, JoinRequest request) {
        shape.setAll(Json.tree(request));
        shape.put("fingerprint", Fingerprint.brief(request.keyPin()));
    }

    private static void operation(
            ObjectNode shape, OperationSpec operation, Optional<? extends Status> status) {
        shape.put("type", operation.type());
        shape.put("subject", operation.subject());
        shape.put("actor", operation.actor());
        shape.put("attempt", operation.attempt());
        shape.put("cancelled", operation.cancelled());
        shape.set("parameters", Json.tree(operation.parameters()));
        operation
                .confirmation()
                .ifPresent(
                        c ->
                                shape.putObject("confirmation")
                                        .put("until", c.until().toString())
                                        .put("triesLeft", c.triesLeft())
                                        .put("given", c.given()));
        ObjectNode inner = shape.putObject("status");
        inner.put("state", "Pending").put("attempt", operation.attempt()).put("result", "");
        inner.putArray("stages");
        inner.putArray("log");
        status.ifPresent(s -> inner.setAll(Json.tree(s)));
    }

    private static void event(ObjectNode shape, EventSpec event) {
        shape.put("severity", Words.of(event.severity()));
        shape.put("reason", event.reason());
        shape.put("subject", event.subject());
        shape.put("text", event.text());
    }

    private static void token(ObjectNode shape, TokenSpec token) {
        shape.put("role", Words.of(token.role()));
        shape.put("createdBy", token.createdBy());
        token.expiresAt().ifPresent(at -> shape.put("expiresAt", at.toString()));
    }

    private static void audit(ObjectNode shape, AuditSpec line) {
        shape.put("actor", line.actor());
        shape.put("action", line.action());
        shape.put("subject", line.subject());
        shape.put("detail", line.detail());
    }
}
