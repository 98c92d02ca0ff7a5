package dev.covey.master.cluster.addresses;

import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.DnsName;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the cluster's DNS name pointed at the ready masters.
 *
 * <p>The name resolves to all ready masters, not only to the active master, because every master serves all requests.
 * When a master is lost, a client that knows several addresses need not wait for the DNS record to expire.
 *
 * <p>The names of services are subdomains of the cluster's name, and resolve to the workers that serve them. The
 * controller's keys are the keys of the rows that record the published names.
 */
public final class DnsNameController implements Controller {

    static final Duration AGAIN = Duration.ofSeconds(30);

    /** A DNS name and its desired addresses. */
    private record Goal(DnsName name, List<String> addresses) {}

    private final List<ServiceNames> products;

    /** Creates the controller for the masters' name and the names of the products' services. */
    public DnsNameController(List<ServiceNames> products) {
        this.products = products;
    }

    @Override
    public String name() {
        return "dns-name";
    }

    @Override
    public Set<String> inputs() {
        return Stream.concat(
                        Stream.of(
                                Key.specPrefix(CoreKinds.CLUSTER),
                                Key.specPrefix(CoreKinds.NODE),
                                Key.statusPrefix(CoreKinds.NODE)),
                        products.stream().flatMap(product -> product.inputs().stream()))
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(PublishedName.ROW));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        Set<String> keys = new TreeSet<>(Set.of(PublishedName.ROW));
        resources.view().list(PublishedName.ROW).stream().map(StoreRow::key).forEach(keys::add);
        resources
                .ownCluster()
                .flatMap(cluster -> cluster.spec().stableAddress().dnsName())
                .ifPresent(own -> services(own, resources).forEach(service -> keys.add(key(service))));
        return keys;
    }

    private Stream<ServiceNames.NamedService> services(DnsName own, Resources resources) {
        return products.stream().flatMap(product -> product.below(own.name(), resources).stream());
    }

    private static String key(ServiceNames.NamedService service) {
        return PublishedName.ROW + "/" + service.id();
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<PublishedName> row = PublishedName.of(context.view(), key);
        Resources resources = context.untrackedResources();
        Optional<DnsName> own =
                resources.ownCluster().flatMap(c -> c.spec().stableAddress().dnsName());
        Optional<Goal> goal = own.flatMap(name -> goal(key, name, resources, row));
        if (goal.isEmpty()) {
            return row.isEmpty()
                    ? ReconcilePlan.NOTHING
                    : ReconcilePlan.of(context.newTransaction().delete(key), "a name is kept up to date no longer");
        }
        Optional<PublishedName> same =
                row.filter(published -> isOf(published, goal.get().name()));
        return same.filter(published -> published.addresses().equals(goal.get().addresses()))
                .filter(published -> published.accepted() || published.epoch().equals(context.epoch()))
                .map(published -> goOn(key, published, context))
                .orElseGet(() -> begin(key, goal.get(), row, context));
    }

    /** Returns the desired record; empty if there is nothing to publish or remove. */
    private Optional<Goal> goal(String key, DnsName own, Resources resources, Optional<PublishedName> row) {
        Optional<ServiceNames.NamedService> service =
                services(own, resources).filter(each -> key(each).equals(key)).findFirst();
        Optional<DnsName> name = key.equals(PublishedName.ROW)
                ? Optional.of(own)
                : service.flatMap(each -> own.of(each.label() + "." + own.name()));
        if (name.isEmpty()) {
            return row.filter(published ->
                            !published.accepted() || !published.addresses().isEmpty())
                    .flatMap(published -> own.of(published.name()))
                    .map(gone -> new Goal(gone, List.of()));
        }
        List<String> ready = addresses(service, resources);
        // Keep the old addresses while no node is ready; an empty record helps nobody.
        List<String> kept = row.filter(published -> isOf(published, name.get()))
                .map(PublishedName::addresses)
                .orElse(ready);
        return Optional.of(new Goal(name.get(), ready.isEmpty() ? kept : ready))
                .filter(goal -> !goal.addresses().isEmpty());
    }

    private static boolean isOf(PublishedName published, DnsName wanted) {
        return published.name().equals(wanted.name())
                && published.server().equals(wanted.server().toString());
    }

    private static List<String> addresses(Optional<ServiceNames.NamedService> service, Resources resources) {
        Optional<String> floating = service.flatMap(ServiceNames.NamedService::floatingAddress);
        if (floating.isPresent()) {
            return List.of(floating.get());
        }
        Predicate<Resource<NodeSpec, NodeStatus>> serves =
                service.map(each -> on(each.nodes())).orElse(node -> node.spec().master());
        return resources.list(CoreKinds.NODE).stream()
                .filter(serves)
                .filter(node -> node.status().filter(DnsNameController::isReady).isPresent())
                .flatMap(node -> address(node.spec()).stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static Predicate<Resource<NodeSpec, NodeStatus>> on(Set<String> nodes) {
        return node -> nodes.contains(node.id());
    }

    private static boolean isReady(NodeStatus status) {
        return status.takesTraffic();
    }

    /**
     * Returns the node's public IP address, or else the address of its network link. Host names cannot be published.
     */
    private static Optional<String> address(NodeSpec node) {
        return Stream.of(node.publicAddress(), node.address())
                .filter(host -> host.contains(":") || host.matches("[0-9]+(\\.[0-9]+){3}"))
                .findFirst();
    }

    private static ReconcilePlan begin(String key, Goal goal, Optional<PublishedName> row, ReconcileContext context) {
        long number = row.map(published -> published.number() + 1).orElse(0L);
        String problem = row.map(PublishedName::problem).orElse("");
        PublishedName next = new PublishedName(
                goal.name().name(),
                goal.name().server().toString(),
                goal.addresses(),
                context.epoch(),
                number,
                false,
                problem);
        String why = "'%s' should point to %s".formatted(next.name(), next.addresses());
        return write(key, next, context, why).with(publish(key, next));
    }

    private static ReconcilePlan goOn(String key, PublishedName published, ReconcileContext context) {
        if (published.accepted()) {
            return ReconcilePlan.NOTHING;
        }
        for (EffectUpdate update : context.news()) {
            if (update.effect().equals(publish(key, published))) {
                if (update instanceof EffectUpdate.Done) {
                    return write(key, published.taken(), context, "the DNS server accepted the update");
                }
                if (update instanceof EffectUpdate.Failed(var _, var problem)) {
                    return failed(key, published, problem.message(), context);
                }
            }
        }
        return ReconcilePlan.NOTHING.with(publish(key, published));
    }

    private static ReconcilePlan failed(String key, PublishedName published, String why, ReconcileContext context) {
        TransactionBuilder builder = context.newTransaction().put(key, published.failed(why));
        return ReconcilePlan.of(builder, "the DNS update failed").withRequeueAfter(AGAIN);
    }

    private static DnsPublishEffect publish(String key, PublishedName published) {
        return new DnsPublishEffect(
                key, published.name(), published.addresses(), published.epoch(), published.number());
    }

    private static ReconcilePlan write(String key, PublishedName row, ReconcileContext context, String why) {
        return ReconcilePlan.of(context.newTransaction().put(key, row), why);
    }
}
