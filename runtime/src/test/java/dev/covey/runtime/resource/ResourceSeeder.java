package dev.covey.runtime.resource;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.SealedSecret;
import dev.covey.model.Type;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.MailSettings;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundHop;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.RouteSpec;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreTransaction;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Writes resources as the API would, for tests and simulations. Ids are names; secrets are "sealed" by a prefix, see
 * {@link #open}. The store must commit at once.
 */
public final class ResourceSeeder {
    private static final Instant BORN = Instant.parse("2030-01-01T00:00:00Z");
    private static final String SEALED = "sealed:";

    private final Store store;

    /** Writes into a store that leads. */
    public ResourceSeeder(Store store) {
        this.store = store;
    }

    /** The text that {@link #sealed} hid. */
    public static String open(SealedSecret secret) {
        return secret.box().substring(SEALED.length());
    }

    /** A text as if it were sealed. */
    public static SealedSecret sealed(String text) {
        return new SealedSecret(SEALED + text);
    }

    /** The key pin that a seeded node has. */
    public static String pin(String node) {
        return "%064x".formatted(new BigInteger(1, node.getBytes(StandardCharsets.UTF_8)));
    }

    /** The cluster's own row. */
    public ResourceSeeder cluster(String id) {
        return create(id, OwnClusterSpec.initial(""));
    }

    /** Has a cluster send mail through this machine. */
    public ResourceSeeder mail(String cluster, String... to) {
        MailSettings settings = new MailSettings(
                "127.0.0.1",
                25,
                MailSettings.Security.NONE,
                "",
                Optional.empty(),
                "covey@example.org",
                List.of(to),
                Optional.empty());
        return change(CoreKinds.OWN_CLUSTER, cluster, spec -> spec.with(Optional.of(settings)));
    }

    /** A node on an address of its own. */
    public ResourceSeeder node(String id, NodeRole... roles) {
        return create(
                id,
                new NodeSpec(
                        Set.of(roles),
                        "",
                        List.of(new NodeLink(0, id + ".example", 0)),
                        id + ".example",
                        NodePorts.at(8440),
                        pin(id),
                        NodeSpec.Availability.ACTIVE,
                        1000));
    }

    /** Other roles of a node. */
    public ResourceSeeder roles(String id, NodeRole... roles) {
        return change(CoreKinds.NODE, id, spec -> spec.withRoles(Set.of(roles)));
    }

    /** A route. */
    public ResourceSeeder route(String id) {
        return create(id, new RouteSpec(RouteSpec.Algorithm.LEAST_LOADED));
    }

    /** An inbound; an empty route for none. */
    public ResourceSeeder inbound(String id, String node, String route) {
        return create(
                id,
                new InboundSpec(
                        InboundSettings.of(node, route, 443, "www.example.com"),
                        sealed("key of " + id),
                        "k".repeat(43),
                        List.of("ab")));
    }

    /** Sets the hops of an inbound. */
    public ResourceSeeder hops(String inbound, String... nodes) {
        List<InboundHop> hops = Stream.of(nodes)
                .map(node -> new InboundHop(node, 8446, sealed("key on " + node), "h".repeat(43), "cd"))
                .toList();
        return change(
                VpnKinds.INBOUND,
                inbound,
                spec -> spec.withSettings(changed(spec.settings(), Map.of("hops", nodes)))
                        .withHops(hops));
    }

    /** Returns a copy of an inbound's settings with other values, by the names of their fields. */
    public static InboundSettings changed(InboundSettings settings, Map<String, ?> values) {
        return Json.read(Json.tree(settings).setAll(Json.tree(values)), InboundSettings.class);
    }

    /** A user without limit and expiry. */
    public ResourceSeeder user(String id, long number, String... routes) {
        return create(id, userSpec(number, 0, Optional.empty(), routes));
    }

    /** What a user is given; 0 for no limit. */
    public static UserSpec userSpec(long number, long limit, Optional<Instant> expiresAt, String... routes) {
        return new UserSpec(
                number,
                new UserSettings(true, limit, expiresAt, List.of(routes), ""),
                0,
                sealed("credential " + number),
                sealed("token " + number),
                "hash " + number);
    }

    /** A resource whose name is its id. */
    public ResourceSeeder create(String id, ResourceSpec spec) {
        return commit(new TransactionBuilder(store.view()).create(ResourceMeta.first(id, id, BORN), spec));
    }

    /** Changes a specification. */
    public <S extends ResourceSpec, T extends ResourceStatus> ResourceSeeder change(
            Type<S, T> type, String id, UnaryOperator<S> change) {
        Resource<S, T> old = new Resources(store.view()).require(type, id);
        return commit(new TransactionBuilder(store.view()).update(old, change.apply(old.spec())));
    }

    /** Deletes a resource. */
    public ResourceSeeder delete(Type<?, ?> type, String id) {
        return commit(new TransactionBuilder(store.view()).delete(new Resources(store.view()).require(type, id)));
    }

    /** Writes a status, which is a controller's right where one runs. */
    public ResourceSeeder status(Kind kind, String id, ResourceStatus status) {
        return commit(new TransactionBuilder(store.view()).status(new Key(kind, id), status));
    }

    /** Commits a draft as somebody, unless there is nothing to do. */
    public ResourceSeeder commit(TransactionBuilder builder) {
        if (builder.isEmpty()) {
            return this;
        }
        CommitOutcome outcome = store.commit(
                        StoreTransaction.of(builder.conditions(), builder.changes(), "seed", "a test"))
                .toCompletableFuture()
                .join();
        if (!(outcome instanceof CommitOutcome.Done)) {
            throw new AssertionError("could not seed: " + outcome);
        }
        return this;
    }
}
