package dev.covey.master.cluster.addresses;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.net.DnsName;
import dev.covey.model.net.DnsZone;
import dev.covey.model.net.VirtualIp;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;

/** The cluster's stable addresses and their status as the API returns them. */
public record AddressView(
        @OmittedIfEmpty Optional<VirtualIpState> virtualIp,
        @OmittedIfEmpty Optional<DnsNameState> dnsName,
        @OmittedIfEmpty Optional<DnsZone> dnsZone,
        @OmittedIfEmpty Optional<String> balancer) {
    /** The virtual IP and its holder. */
    public record VirtualIpState(
            String address, @JsonProperty("interface") String networkInterface, String heldBy, String problem) {}

    /** The DNS name and its published addresses. */
    public record DnsNameState(String name, String server, String keyName, List<String> addresses, String problem) {}

    /** Combines the settings with their stored status. */
    public static AddressView of(StableAddress address, StoreView view) {
        return new AddressView(
                address.virtualIp().map(ip -> state(ip, view)),
                address.dnsName().map(name -> state(name, view)),
                address.dnsZone(),
                address.balancer().map(Object::toString));
    }

    private static VirtualIpState state(VirtualIp ip, StoreView view) {
        var held = HeldAddress.of(view).filter(each -> each.ip().equals(Optional.of(ip)));
        return new VirtualIpState(
                ip.address(),
                ip.networkInterface(),
                held.filter(HeldAddress::held).map(HeldAddress::node).orElse(""),
                held.map(HeldAddress::problem).orElse(""));
    }

    private static DnsNameState state(DnsName name, StoreView view) {
        var published = PublishedName.of(view).filter(each -> each.name().equals(name.name()));
        return new DnsNameState(
                name.name(),
                name.server().toString(),
                name.keyName(),
                published
                        .filter(PublishedName::accepted)
                        .map(PublishedName::addresses)
                        .orElse(List.of()),
                published.map(PublishedName::problem).orElse(""));
    }
}
