package dev.covey.master.cluster.watch;

import dev.covey.master.cluster.membership.UsageMark;
import dev.covey.master.elastic.domains.DomainOrderHistory;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.RowCodec;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps changed store rows to the resources that a watch stream must send again. Not thread-safe. */
final class AffectedResources {

    private static final Map<String, Kind> WORDS =
            KindCatalog.ALL.stream().collect(Collectors.toMap(Kind::word, Function.identity()));
    private static final Set<Kind> COUNTED = Set.of(CoreKinds.NODE, VpnKinds.INBOUND, VpnKinds.ROUTE, VpnKinds.USER);

    private final Set<Kind> wanted;
    private final @Nullable String cluster;
    private final Map<Long, String> users;

    /**
     * Creates a mapper for the watched kinds.
     *
     * @param cluster id of this cluster, whose counts change with its resources
     * @param users user ids by number, shared with other streams
     */
    AffectedResources(Set<Kind> wanted, Optional<String> cluster, Map<Long, String> users) {
        this.users = users;
        this.wanted = wanted;
        this.cluster = cluster.orElse(null);
    }

    /** Indexes a user by number, which is the key of its traffic counter. */
    void user(String id, UserSpec user) {
        users.putIfAbsent(user.number(), id);
    }

    /** Returns the keys of the resources affected by the changes. */
    Set<Key> by(Collection<RowChange> changes, Resources resources) {
        Set<Key> keys = new LinkedHashSet<>();
        for (RowChange change : changes) {
            resource(change.key()).ifPresent(key -> {
                add(keys, key, change);
                addNaming(keys, key, change, resources);
                addSubject(keys, key, resources);
                addSecrets(keys, key, change);
            });
            if (wanted.contains(VpnKinds.USER)) {
                counted(change.key()).ifPresent(id -> keys.add(new Key(VpnKinds.USER, id)));
            }
            if (wanted.contains(CoreKinds.CLUSTER)) {
                owner(change, resources).ifPresent(id -> keys.add(new Key(CoreKinds.CLUSTER, id)));
            }
            if (wanted.contains(CoreKinds.NODE) && change.key().startsWith(UsageMark.PREFIX)) {
                keys.add(new Key(CoreKinds.NODE, change.id()));
            }
            if (wanted.contains(GuestKinds.INSTANCE)) {
                guest(change).ifPresent(id -> keys.add(new Key(GuestKinds.INSTANCE, id)));
            }
        }
        return keys;
    }

    private void add(Set<Key> keys, Key key, RowChange change) {
        boolean specification = change.key().startsWith("r/");
        if (wanted.contains(key.kind())) {
            keys.add(key);
        }
        if (key.kind() == VpnKinds.USER && specification && wanted.contains(VpnKinds.USER)) {
            change.row().ifPresent(row -> user(key.id(), (UserSpec) spec(VpnKinds.USER, row)));
            change.previous()
                    .filter(_ -> change.row().isEmpty())
                    .ifPresent(row -> users.remove(((UserSpec) spec(VpnKinds.USER, row)).number()));
        }
        if (key.kind() == VpnKinds.INBOUND && specification && wanted.contains(VpnKinds.ROUTE)) {
            change.row().flatMap(AffectedResources::route).ifPresent(keys::add);
            change.previous().flatMap(AffectedResources::route).ifPresent(keys::add);
        }
        if (key.kind() == ElasticKinds.DOMAIN && specification && wanted.contains(CoreKinds.CLUSTER)) {
            change.row()
                    .or(change::previous)
                    .flatMap(AffectedResources::elastic)
                    .ifPresent(keys::add);
        }
        boolean createdOrDeleted = change.row().isEmpty() || change.previous().isEmpty();
        if (specification
                && createdOrDeleted
                && cluster != null
                && COUNTED.contains(key.kind())
                && wanted.contains(CoreKinds.CLUSTER)) {
            keys.add(new Key(CoreKinds.CLUSTER, cluster));
        }
    }

    /** Inbounds show the names of their node and route, users those of their routes and plan. */
    private void addNaming(Set<Key> keys, Key key, RowChange change, Resources resources) {
        boolean named = key.kind() == CoreKinds.NODE || key.kind() == VpnKinds.ROUTE || key.kind() == VpnKinds.PLAN;
        if (!named
                || !change.key().startsWith("r/")
                || name(key.kind(), change.row()).equals(name(key.kind(), change.previous()))) {
            return;
        }
        if (wanted.contains(VpnKinds.INBOUND)) {
            resources.list(VpnKinds.INBOUND).stream()
                    .filter(i -> i.spec().passes(key.id()) || i.spec().route().equals(key.id()))
                    .forEach(i -> keys.add(i.key()));
        }
        if (wanted.contains(VpnKinds.USER)) {
            resources.stream(VpnKinds.USER)
                    .filter(u -> u.spec().settings().routes().contains(key.id())
                            || u.spec().settings().plan().equals(Optional.of(key.id())))
                    .forEach(u -> keys.add(u.key()));
        }
    }

    /** A secret shows the instances and elastic clusters that use it. */
    private void addSecrets(Set<Key> keys, Key key, RowChange change) {
        if (!wanted.contains(GuestKinds.SECRET) || !change.key().equals(key.specRow())) {
            return;
        }
        Stream.concat(change.previous().stream(), change.row().stream())
                .flatMap(row -> switch (spec(key.kind(), row)) {
                    case InstanceSpec instance -> Stream.of(instance);
                    case ClusterSpec cluster -> ElasticSpec.of(cluster).map(ElasticSpec::member).stream();
                    default -> Stream.empty();
                })
                .flatMap(user -> user.setting().secrets().stream())
                .forEach(binding -> keys.add(new Key(GuestKinds.SECRET, binding.secret())));
    }

    /** A repository and a domain show the outcome of their latest operations. */
    private void addSubject(Set<Key> keys, Key key, Resources resources) {
        if (key.kind() != CoreKinds.OPERATION) {
            return;
        }
        Optional<Map<String, String>> parameters = resources
                .get(CoreKinds.OPERATION, key.id())
                .map(each -> each.spec().parameters());
        parameters
                .map(all -> all.get(RepositorySpec.PARAMETER))
                .filter(_ -> wanted.contains(GuestKinds.REPOSITORY))
                .flatMap(name -> resources.named(GuestKinds.REPOSITORY, name))
                .ifPresent(repository -> keys.add(repository.key()));
        parameters
                .map(all -> all.get(DomainOrderHistory.DOMAIN))
                .filter(_ -> wanted.contains(ElasticKinds.DOMAIN))
                .flatMap(id -> resources.get(ElasticKinds.DOMAIN, id))
                .ifPresent(domain -> keys.add(domain.key()));
    }

    /** Returns the elastic cluster that shows a row: of its state, stack, load balancers, instances or certificates. */
    private static Optional<String> owner(RowChange change, Resources resources) {
        String row = change.key();
        if (row.startsWith(ElasticState.PREFIX)) {
            return Optional.of(change.id());
        }
        Optional<String> owner = Optional.empty();
        if (row.startsWith(ObservedStack.PREFIX)) {
            owner = Optional.of(change.id());
        } else if (row.startsWith(ObservedBalancer.PREFIX)
                || row.startsWith(Key.specPrefix(ElasticKinds.LOAD_BALANCER))) {
            owner = resources
                    .get(ElasticKinds.LOAD_BALANCER, change.id())
                    .map(Resource::spec)
                    .or(() -> change.previous()
                            .filter(_ -> row.startsWith("r/"))
                            .map(old -> (LoadBalancerSpec) spec(ElasticKinds.LOAD_BALANCER, old)))
                    .map(LoadBalancerSpec::cluster);
        } else if (row.startsWith(Key.statusPrefix(GuestKinds.INSTANCE))) {
            owner = resources
                    .get(GuestKinds.INSTANCE, change.id())
                    .flatMap(instance -> instance.spec().owner())
                    .map(each -> each.cluster());
        } else if (row.startsWith(Key.statusPrefix(CoreKinds.OPERATION))) {
            owner = resources
                    .get(CoreKinds.OPERATION, change.id())
                    .map(operation -> operation.spec().parameters().get(DomainOrderHistory.DOMAIN))
                    .flatMap(id -> resources.get(ElasticKinds.DOMAIN, id))
                    .map(domain -> domain.spec().cluster());
        }
        return owner.filter(
                id -> !id.isEmpty() && resources.get(CoreKinds.CLUSTER, id).isPresent());
    }

    private static String name(Kind kind, Optional<StoreRow> row) {
        return row.map(r -> resource(kind, r).name()).orElse("");
    }

    private Optional<String> counted(String row) {
        return row.startsWith(UsageCounter.PREFIX) ? UsageCounter.number(row).map(users::get) : Optional.empty();
    }

    /** An instance shows its migration and the sizes of its volumes. */
    private static Optional<String> guest(RowChange change) {
        if (change.key().startsWith(InstanceMigration.PREFIX)) {
            return Optional.of(change.id());
        }
        return change.row()
                .filter(_ -> change.key().startsWith(Key.specPrefix(GuestKinds.VOLUME)))
                .map(row -> ((VolumeSpec) spec(GuestKinds.VOLUME, row)).instance())
                .filter(id -> !id.isEmpty());
    }

    private static Optional<Key> route(StoreRow row) {
        String route = ((InboundSpec) spec(VpnKinds.INBOUND, row)).route();
        return route.isEmpty() ? Optional.empty() : Optional.of(new Key(VpnKinds.ROUTE, route));
    }

    /** Returns the key of the cluster that a domain routes to. */
    private static Optional<Key> elastic(StoreRow row) {
        return Optional.of(((DomainSpec) spec(ElasticKinds.DOMAIN, row)).cluster())
                .filter(id -> !id.isEmpty())
                .map(id -> new Key(CoreKinds.CLUSTER, id));
    }

    private static Object spec(Kind kind, StoreRow row) {
        return resource(kind, row).spec();
    }

    private static Resource<ResourceSpec, ResourceStatus> resource(Kind kind, StoreRow row) {
        return RowCodec.read(kind, row.value(), row.modRevision(), Optional.empty());
    }

    /** Returns the key of the resource that a spec or status row belongs to. */
    private static Optional<Key> resource(String row) {
        String[] parts = row.split("/", 3);
        boolean resource = parts.length == 3 && (parts[0].equals("r") || parts[0].equals("s"));
        Kind kind = resource ? WORDS.get(parts[1]) : null;
        return kind == null ? Optional.empty() : Optional.of(new Key(kind, parts[2]));
    }
}
