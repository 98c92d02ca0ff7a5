package dev.covey.model.cluster;

import dev.covey.model.net.DnsName;
import dev.covey.model.net.DnsZone;
import dev.covey.model.net.HostPort;
import dev.covey.model.net.VirtualIp;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The optional addresses at which clients reach the cluster regardless of which master is active.
 *
 * @param virtualIp an address that the active master holds
 * @param dnsName a name that resolves to the masters
 * @param balancer an external load balancer in front of the masters
 * @param dnsZone a zone that the masters serve themselves
 */
public record StableAddress(
        Optional<VirtualIp> virtualIp,
        Optional<DnsName> dnsName,
        Optional<HostPort> balancer,
        Optional<DnsZone> dnsZone) {

    /** Only the masters' own addresses. */
    public static final StableAddress NONE =
            new StableAddress(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /** Returns a copy with the given virtual IP, or none. */
    public StableAddress withVirtualIp(Optional<VirtualIp> other) {
        return new StableAddress(other, dnsName, balancer, dnsZone);
    }

    /** Returns a copy with the given DNS name, or none. */
    public StableAddress withDnsName(Optional<DnsName> other) {
        return new StableAddress(virtualIp, other, balancer, dnsZone);
    }

    /** Returns a copy with the given load balancer, or none. */
    public StableAddress withBalancer(Optional<HostPort> other) {
        return new StableAddress(virtualIp, dnsName, other, dnsZone);
    }

    /** Returns a copy with the given DNS zone, or none. */
    public StableAddress withDnsZone(Optional<DnsZone> other) {
        return new StableAddress(virtualIp, dnsName, balancer, other);
    }

    /** Returns the hosts that point directly at a master, and so work for every port. */
    public List<String> direct() {
        return Stream.of(virtualIp.map(VirtualIp::address), dnsName.map(DnsName::name), dnsZone.map(DnsZone::name))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    /** Returns every host that clients connect to, which certificates must cover. */
    public List<String> hosts() {
        return Stream.of(
                        direct().stream(), balancer.map(HostPort::host).stream(), dnsZone.map(DnsZone::active).stream())
                .flatMap(hosts -> hosts)
                .toList();
    }

    /** Returns the API endpoints, given the masters' API port. */
    public List<HostPort> endpoints(int port) {
        return Stream.concat(direct().stream().map(host -> new HostPort(host, port)), balancer.stream())
                .toList();
    }
}
