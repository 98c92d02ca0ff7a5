package dev.covey.master.api.shape;

import dev.covey.kv.Bytes;
import dev.covey.kv.KeyRange;
import dev.covey.master.acme.record.OrderRecord;
import dev.covey.master.rows.UsageMark;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.MailSettings;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.RemoteCluster;
import dev.covey.model.Resource;
import dev.covey.model.Status;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.model.json.Words;
import dev.covey.runtime.quorum.Member;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Shows clusters and nodes. For one thread. */
final class FleetShapes {

    private final Resources resources;
    private final Live live;
    private final Supplier<QuorumState> source;
    private @Nullable QuorumState quorum;

    FleetShapes(Resources resources, Live live, Supplier<QuorumState> source) {
        this.source = source;
        this.resources = resources;
        this.live = live;
    }

    void cluster(ObjectNode shape, ClusterSpec spec, Resource<?, ?> resource) {
        OwnClusterSpec cluster =
                spec instanceof OwnClusterSpec own ? own : OwnClusterSpec.initial("");
        shape.put("self", spec instanceof OwnClusterSpec);
        shape.put("profileTitle", cluster.profileTitle());
        shape.put("supportUrl", cluster.supportUrl());
        if (spec instanceof OwnClusterSpec) {
            shape.put("electionTimeoutMillis", cluster.electionTimeout().toMillis());
        }
        shape.putPOJO("firewallPorts", cluster.firewallPorts());
        shape.put(
                "caDigest", spec.remote().map(RemoteCluster::caDigest).orElseGet(live.caDigest()));
        if (spec.remote().isPresent()) {
            RemoteShape.of(shape, spec.remote().get(), live.sights().of(resource.id()));
            return;
        }
        if (spec.elastic().isPresent()) {
            new ElasticShape(resources, live.telemetry())
                    .write(shape, spec.elastic().get(), resource.id());
            return;
        }
        cluster.mail().ifPresent(mail -> mail(shape.putObject("mail"), mail));
        cluster.webhook()
                .ifPresent(
                        hook ->
                                shape.putObject("webhook")
                                        .put("host", hook.host())
                                        .put("severity", Words.of(hook.severity())));
        cluster.address()
                .ifPresent(
                        address ->
                                AddressShape.write(
                                        shape.putObject("address"), address, resources.view()));
        cluster.acme()
                .ifPresent(
                        acme ->
                                AcmeShape.write(
                                        shape.putObject("acme"), acme, OrderRecord.of(resources)));
        shape.set("status", Json.tree(status(resource)));
        List<Resource<NodeSpec, NodeStatus>> nodes = resources.list(Type.NODE);
        ObjectNode counts = shape.putObject("counts");
        counts.put("masters", nodes.stream().filter(n -> n.spec().master()).count());
        counts.put("workers", nodes.stream().filter(n -> n.spec().worker()).count());
        counts.put("inbounds", count(Kind.INBOUND));
        counts.put("routes", count(Kind.ROUTE));
        counts.put("users", count(Kind.USER));
        counts.put("online", live.telemetry().online().size());
    }

    private ClusterStatus status(Resource<?, ?> cluster) {
        ClusterStatus stored =
                cluster.status()
                        .map(ClusterStatus.class::cast)
                        .orElse(
                                new ClusterStatus(
                                        ClusterStatus.State.PROVISIONING,
                                        "The cluster was just created.",
                                        List.of()));
        return quorum().correct(
                        stored, id -> resources.get(Type.NODE, id).map(Resource::name).orElse(id));
    }

    private static void mail(ObjectNode shape, MailSettings mail) {
        shape.put("server", mail.server());
        shape.put("port", mail.port());
        shape.put("security", Words.of(mail.security()));
        shape.put("user", mail.user());
        shape.put("from", mail.from());
        Shapes.texts(shape, "to", mail.to());
    }

    void node(ObjectNode shape, NodeSpec node, Resource<?, ?> resource) {
        Shapes.words(shape, "roles", node.roles());
        shape.put("zone", node.zone());
        shape.putPOJO("links", node.links());
        shape.put("publicAddress", node.publicAddress());
        shape.set("ports", Json.tree(node.ports()));
        shape.put("availability", Words.of(node.availability()));
        shape.put("coefficientMilli", node.coefficientMilli());
        shape.put("standInSeconds", node.standInSeconds().orElse(null));
        shape.put("keyPin", node.keyPin());
        shape.set(
                "status",
                Json.tree(
                        resource.status()
                                .map(Status.class::cast)
                                .orElse(
                                        new NodeStatus(
                                                NodeStatus.State.JOINING,
                                                resource.meta().createdAt(),
                                                "It has not reported yet.",
                                                "",
                                                List.of()))));
        QuorumView view = quorum().view();
        shape.put("active", quorum().leader().filter(resource.id()::equals).isPresent());
        shape.put("voter", view.member(resource.id()).filter(Member::votes).isPresent());
        live.telemetry()
                .latest(resource.id())
                .ifPresentOrElse(
                        figures -> shape.set("live", Json.tree(figures)),
                        () -> shape.putNull("live"));
        shape.put("trafficBytes", UsageMark.of(resources.view(), resource.id()).bytes());
    }

    private QuorumState quorum() {
        QuorumState known = quorum;
        if (known == null) {
            known = source.get();
            quorum = known;
        }
        return known;
    }

    private long count(Kind kind) {
        return resources.view().keys().list(KeyRange.prefix(Bytes.of(Key.specPrefix(kind)))).size();
    }
}
