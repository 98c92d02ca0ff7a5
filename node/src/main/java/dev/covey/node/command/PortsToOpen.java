package dev.covey.node.command;

import dev.covey.cli.api.Api;
import dev.covey.model.vpn.PanelUrl;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The ports that a firewall in front of a node must let through. */
record PortsToOpen(SortedSet<Integer> tcp, SortedSet<Integer> udp) {

    /**
     * Collects the ports of the node with this name from the API's inbounds and panels.
     *
     * @param own the TCP ports of the node itself; 0 stands for none
     */
    static PortsToOpen of(String node, List<Integer> own, List<Api.Inbound> inbounds, List<Api.Panel> panels) {
        PortsToOpen ports = new PortsToOpen(new TreeSet<>(own), new TreeSet<>());
        ports.tcp.remove(0);
        inbounds.forEach(inbound -> ports.addInbound(node, inbound));
        panels.forEach(panel -> ports.addImportedUrls(node, panel));
        return ports;
    }

    private void addInbound(String node, Api.Inbound inbound) {
        if (inbound.nodeName().equals(node)) {
            tcp.add((int) inbound.port());
            if (inbound.protocol().equals("shadowsocks")) {
                udp.add((int) inbound.port());
            }
        }
        int hop = inbound.hopNames().indexOf(node);
        if (hop >= 0) {
            tcp.add(inbound.hopPortsJson().path(hop).asInt());
        }
    }

    private void addImportedUrls(String node, Api.Panel panel) {
        if (panel.enabled() && panel.nodes().contains(node)) {
            panel.urls().stream()
                    .map(PanelUrl::parse)
                    .filter(url -> !url.isLoopback())
                    .forEach(url -> tcp.add(url.port()));
        }
    }

    /** Returns text such as {@code 443, 8388 (TCP); 8388 (UDP)}. */
    String text() {
        return joined(tcp) + " (TCP)" + (udp.isEmpty() ? "" : "; " + joined(udp) + " (UDP)");
    }

    private static String joined(SortedSet<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
