package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.egress.TrafficClasses;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import dev.covey.model.vpn.ExitSettings;
import dev.covey.model.vpn.IdleTimeouts;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.VpnAccount;
import dev.covey.model.vpn.WireGuardProfile;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.XrayOutbound;
import dev.covey.wire.v1.ExitItem;
import dev.covey.wire.v1.InboundExitItem;
import dev.covey.wire.v1.ProxyExitItem;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * The core's outbound for an exit.
 *
 * @param onlyIpv6 whether it has no IPv4 address
 */
record ExitOutbound(CoreOutbound outbound, boolean onlyIpv6) {
    /** Converts an assignment, or throws a problem that says why the exit cannot be used. */
    static ExitOutbound of(ExitItem item) {
        return switch (item.getViaCase()) {
            case PROXY -> proxy(item.getProxy());
            case WIREGUARD -> wireGuard(WireGuardProfile.parse(item.getWireguard()));
            case INBOUND -> inbound(item.getInbound());
            case SOURCE_ADDRESS -> sourceAddress(item.getSourceAddress());
            case BROKEN -> throw unusable(item.getBroken());
            case VIA_NOT_SET -> throw unusable("Update Covey on this worker.");
        };
    }

    private static ProblemException unusable(String why) {
        return new ProblemException(new Problem.Failed("exit_broken", why));
    }

    /** HTTP's method CONNECT carries only TCP. */
    boolean supportsUdp() {
        return !outbound.protocol().equals("http");
    }

    private static ExitOutbound proxy(ProxyExitItem proxy) {
        HostPort server = ExitSettings.proxyServer(proxy.getUrl());
        Map<String, Object> settings = Map.of(
                "address",
                server.host(),
                "port",
                server.port(),
                "user",
                proxy.getUsername(),
                "pass",
                proxy.getPassword());
        return new ExitOutbound(
                new CoreOutbound(proxy.getUrl().startsWith("http") ? "http" : "socks", settings, Map.of(), "", true),
                false);
    }

    /** The tunnel ends inside the core, so it needs no privileges and changes no route of the machine. */
    private static ExitOutbound wireGuard(WireGuardProfile profile) {
        Map<String, Object> peer = Map.of(
                "publicKey",
                profile.publicKey(),
                "preSharedKey",
                profile.presharedKey(),
                "endpoint",
                profile.endpoint().toString());
        List<String> addresses =
                profile.addresses().stream().map(ExitOutbound::canonical).toList();
        Map<String, Object> settings = Map.of(
                "secretKey",
                profile.privateKey(),
                "address",
                addresses,
                "mtu",
                profile.mtu(),
                "reserved",
                profile.reserved(),
                "peers",
                List.of(peer),
                "noKernelTun",
                true,
                "domainStrategy",
                "ForceIPv4v6");
        return new ExitOutbound(
                new CoreOutbound("wireguard", settings, Map.of(), "", true),
                addresses.stream().allMatch(address -> address.contains(":")));
    }

    /** Without its suffix, the flow Vision would refuse QUIC. */
    private static ExitOutbound inbound(InboundExitItem item) {
        InboundEndpoint to = EndpointItems.endpoint(item.getEndpoint());
        VpnAccount account = to.stack().account(item.getCredential());
        ObjectNode json = XrayOutbound.of(
                to,
                account.flow().isEmpty() ? account : new VpnAccount(account.secret(), account.flow() + "-udp443", ""));
        return new ExitOutbound(
                new CoreOutbound(
                        XrayOutbound.protocol(to.stack()),
                        json.path("settings"),
                        json.path("streamSettings"),
                        "",
                        true),
                false);
    }

    private static ExitOutbound sourceAddress(String text) {
        String address = canonical(text);
        CoreOutbound direct = CoreOutbound.classified(TrafficClasses.INTERNET, IdleTimeouts.MAX);
        return new ExitOutbound(
                new CoreOutbound(direct.protocol(), direct.settings(), direct.stream(), address, true),
                address.contains(":"));
    }

    /** The core compiles all outbounds at once, so a notation that only Java reads would stop the others. */
    private static String canonical(String address) {
        return HostLiterals.parse(address)
                .map(HostLiterals::text)
                .orElseThrow(() -> unusable("It has an invalid address."));
    }
}
