package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.address.HostAddresses;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Fields;
import dev.covey.master.api.http.Method;
import dev.covey.master.command.Seals;
import dev.covey.master.command.fleet.ChangeAddress;
import dev.covey.master.dns.Publisher;
import dev.covey.model.Check;
import dev.covey.model.DnsName;
import dev.covey.model.DnsZone;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Ports;
import dev.covey.model.StableAddress;
import dev.covey.model.VirtualIp;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;

/**
 * Where the cluster is reached whichever master is active; what is set shows in the cluster. What
 * could not work is refused before it is set, by the active master.
 */
public final class AddressEndpoints {

    private static final String TAG = "clusters";
    private static final String ADDRESS = SELF + "/address";
    private static final int LONGEST_SECRET = 512;

    private final Desk desk;
    private final Seals seals;
    private final HostAddresses host;
    private final Publisher publisher;
    private final IntConsumer ports;

    /**
     * Settings, and what tries them.
     *
     * @param ports refuses one on which this master could not answer DNS questions
     */
    public AddressEndpoints(
            Desk desk, Seals seals, HostAddresses host, Publisher publisher, IntConsumer ports) {
        this.desk = desk;
        this.seals = seals;
        this.host = host;
        this.publisher = publisher;
        this.ports = ports;
    }

    /** The endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                sets(
                        "/virtual-ip",
                        "Sets the virtual IP that the active master holds.",
                        "VirtualIpInput",
                        this::virtualIp),
                deletes(
                        "/virtual-ip",
                        "Removes the virtual IP.",
                        was -> was.withVirtualIp(Optional.empty())),
                sets(
                        "/dns-name",
                        "Keeps a name on an external DNS server pointed at the masters.",
                        "DnsNameInput",
                        this::dnsName),
                deletes(
                        "/dns-name",
                        "Stops updating the DNS name. Existing records are kept.",
                        was -> was.withDnsName(Optional.empty())),
                sets(
                        "/balancer",
                        "Sets the address of a load balancer in front of the masters.",
                        "BalancerInput",
                        AddressEndpoints::balancer),
                deletes(
                        "/balancer",
                        "Removes the load balancer's address.",
                        was -> was.withBalancer(Optional.empty())),
                sets(
                        "/dns-zone",
                        "Sets the DNS zone that every master serves.",
                        "DnsZoneInput",
                        this::zone),
                deletes(
                        "/dns-zone",
                        "Stops serving the DNS zone.",
                        was -> was.withDnsZone(Optional.empty())));
    }

    /** Reads and tries what was asked for. */
    private interface Reading {
        UnaryOperator<StableAddress> read(Fields fields);
    }

    private Endpoint sets(String path, String summary, String shape, Reading reading) {
        return Endpoint.writes(
                Method.PUT,
                ADDRESS + path,
                Access.ADMIN,
                Doc.takes(TAG, summary, shape, "Cluster"),
                call ->
                        desk.change(
                                call,
                                change(call, reading.read(new Fields(call.request().json())))));
    }

    private Endpoint deletes(String path, String summary, UnaryOperator<StableAddress> change) {
        return Endpoint.writes(
                Method.DELETE,
                ADDRESS + path,
                Access.ADMIN,
                Doc.does(TAG, summary),
                call -> desk.finish(call, change(call, change)));
    }

    private ChangeAddress change(Call call, UnaryOperator<StableAddress> change) {
        return new ChangeAddress(cluster(), call.ifMatch(), change);
    }

    private String cluster() {
        return ClusterEndpoints.self(desk.reader().local()).id();
    }

    private UnaryOperator<StableAddress> virtualIp(Fields fields) {
        VirtualIp ip =
                new VirtualIp(fields.text("address"), fields.optionalText("interface").orElse(""));
        fields.end();
        host.check(ip);
        return was -> was.withVirtualIp(Optional.of(ip));
    }

    private UnaryOperator<StableAddress> dnsName(Fields fields) {
        String secret = fields.text("secret");
        Check.that(
                secret.length() <= LONGEST_SECRET && secret.matches("[A-Za-z0-9+/]+={0,2}"),
                "secret",
                "the key in base64",
                "something else");
        DnsName name =
                new DnsName(
                        fields.text("name").toLowerCase(Locale.ROOT),
                        dev.covey.model.Endpoint.parse(
                                "server", fields.text("server"), DnsName.PORT),
                        fields.text("keyName"),
                        fields.optionalText("algorithm").orElse("hmac-sha256"),
                        seals.seal(new Key(Kind.CLUSTER, cluster()).specRow(), secret));
        fields.end();
        publisher.check(name, secret);
        return was -> was.withDnsName(Optional.of(name));
    }

    private UnaryOperator<StableAddress> zone(Fields fields) {
        DnsZone zone =
                new DnsZone(
                        fields.text("name").toLowerCase(Locale.ROOT),
                        fields.number("port", 1, 65535).orElse(DnsName.PORT));
        fields.end();
        ports.accept(zone.port());
        return was -> was.withDnsZone(Optional.of(zone));
    }

    private static UnaryOperator<StableAddress> balancer(Fields fields) {
        int usual = Ports.at(Ports.DEFAULT_BASE).https();
        dev.covey.model.Endpoint at =
                dev.covey.model.Endpoint.parse("address", fields.text("address"), usual);
        fields.end();
        return was -> was.withBalancer(Optional.of(at));
    }
}
