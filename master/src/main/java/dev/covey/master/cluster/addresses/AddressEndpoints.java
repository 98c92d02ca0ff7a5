package dev.covey.master.cluster.addresses;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.net.DnsName;
import dev.covey.model.net.DnsZone;
import dev.covey.model.net.HostPort;
import dev.covey.model.net.VirtualIp;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;

/**
 * REST endpoints for the cluster's stable addresses: virtual IP, DNS name, DNS zone and load balancer. The active
 * master validates each setting before it is stored in the cluster resource.
 */
public final class AddressEndpoints {

    private static final String TAG = "clusters";
    private static final String ADDRESS = SELF + "/address";
    private static final int MAX_SECRET = 512;

    private final CommandExecutor executor;
    private final StoreSealer seals;
    private final HostAddresses host;
    private final DnsPublisher publisher;
    private final IntConsumer ports;

    /**
     * Creates the endpoints.
     *
     * @param ports rejects a port on which this master cannot serve DNS
     */
    public AddressEndpoints(
            CommandExecutor executor,
            StoreSealer seals,
            HostAddresses host,
            DnsPublisher publisher,
            IntConsumer ports) {
        this.executor = executor;
        this.seals = seals;
        this.host = host;
        this.publisher = publisher;
        this.ports = ports;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                sets(
                        "/virtual-ip",
                        "Sets the virtual IP that the active master holds.",
                        SetVirtualIpRequest.class,
                        this::virtualIp),
                deletes("/virtual-ip", "Removes the virtual IP.", was -> was.withVirtualIp(Optional.empty())),
                sets(
                        "/dns-name",
                        "Keeps a name on an external DNS server pointed at the masters.",
                        SetDnsNameRequest.class,
                        this::dnsName),
                deletes(
                        "/dns-name",
                        "Stops updating the DNS name. Existing records are kept.",
                        was -> was.withDnsName(Optional.empty())),
                sets(
                        "/balancer",
                        "Sets the address of a load balancer in front of the masters.",
                        SetBalancerAddressRequest.class,
                        AddressEndpoints::balancer),
                deletes("/balancer", "Removes the load balancer's address.", was -> was.withBalancer(Optional.empty())),
                sets("/dns-zone", "Sets the DNS zone that every master serves.", SetDnsZoneRequest.class, this::zone),
                deletes("/dns-zone", "Stops serving the DNS zone.", was -> was.withDnsZone(Optional.empty())));
    }

    private <R extends Record> ApiEndpoint sets(
            String path, String summary, Class<R> request, Function<R, UnaryOperator<StableAddress>> toChange) {
        return ApiEndpoint.writes(
                RequestMethod.PUT,
                ADDRESS + path,
                AccessLevel.ADMIN,
                EndpointDoc.takes(TAG, summary, request, ClusterSpec.class).conditional(),
                call -> executor.change(call, change(call, toChange.apply(call.body(request)))));
    }

    private ApiEndpoint deletes(String path, String summary, UnaryOperator<StableAddress> change) {
        return ApiEndpoint.writes(
                RequestMethod.DELETE,
                ADDRESS + path,
                AccessLevel.ADMIN,
                EndpointDoc.noContent(TAG, summary).conditional(),
                call -> executor.finish(call, change(call, change)));
    }

    private ChangeAddress change(ApiCall call, UnaryOperator<StableAddress> change) {
        return new ChangeAddress(cluster(), call.ifMatch(), change);
    }

    private String cluster() {
        return executor.reader().local().needOwnCluster().id();
    }

    private UnaryOperator<StableAddress> virtualIp(SetVirtualIpRequest body) {
        VirtualIp ip = new VirtualIp(body.address(), body.networkInterface().orElse(""));
        host.check(ip);
        return was -> was.withVirtualIp(Optional.of(ip));
    }

    private UnaryOperator<StableAddress> dnsName(SetDnsNameRequest body) {
        String secret = body.secret();
        FieldChecks.require(
                secret.length() <= MAX_SECRET && secret.matches("[A-Za-z0-9+/]+={0,2}"),
                "secret",
                "must be the key in base64.");
        DnsName name = new DnsName(
                body.name().toLowerCase(Locale.ROOT),
                HostPort.parse("server", body.server(), DnsName.PORT),
                body.keyName(),
                body.algorithm().orElse("hmac-sha256"),
                seals.seal(new Key(CoreKinds.CLUSTER, cluster()).specRow(), secret));
        publisher.check(name, secret);
        return was -> was.withDnsName(Optional.of(name));
    }

    private UnaryOperator<StableAddress> zone(SetDnsZoneRequest body) {
        DnsZone zone =
                new DnsZone(body.name().toLowerCase(Locale.ROOT), body.port().orElse(DnsName.PORT));
        ports.accept(zone.port());
        return was -> was.withDnsZone(Optional.of(zone));
    }

    private static UnaryOperator<StableAddress> balancer(SetBalancerAddressRequest body) {
        int usual = NodePorts.at(NodePorts.DEFAULT_BASE).https();
        HostPort at = HostPort.parse("address", body.address(), usual);
        return was -> was.withBalancer(Optional.of(at));
    }

    /**
     * The request to set the virtual IP.
     *
     * @param address An IPv4 address in every master's subnet.
     * @param networkInterface Default: the interface in that subnet.
     */
    record SetVirtualIpRequest(
            String address, @JsonProperty("interface") Optional<String> networkInterface) {}

    /**
     * The request to set the DNS name.
     *
     * @param secret The TSIG key in base64.
     * @param name The fully qualified name to keep current.
     * @param server HOST[:PORT] of its zone's primary server.
     * @param keyName The key's name on that server.
     * @param algorithm Default: hmac-sha256.
     */
    record SetDnsNameRequest(
            String secret, String name, @Destination String server, String keyName, Optional<String> algorithm) {
        @Override
        public String toString() {
            return "SetDnsNameRequest[redacted]";
        }
    }

    /**
     * The request to set the DNS zone.
     *
     * @param name The zone's fully qualified name.
     * @param port For UDP and TCP. Default: 53.
     */
    record SetDnsZoneRequest(
            String name, @IntRange(min = 1, max = 65535) Optional<Integer> port) {}

    /**
     * The request to set the balancer address.
     *
     * @param address HOST[:PORT] of the load balancer.
     */
    record SetBalancerAddressRequest(String address) {}
}
