package dev.covey.compose;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates the networks of a Compose file. A project has one private network. If the file's networks keep any two
 * services apart, each becomes a network group in it. Each keeps the name that Docker gives it, by which other projects
 * join it.
 */
final class ComposeNetworks {

    private final String project;
    private final ComposeValue definitions;
    private final Map<String, ComposeValue> services;
    private final Set<String> internal = new HashSet<>();
    private final boolean separates;

    ComposeNetworks(String project, ComposeValue root, Map<String, ComposeValue> services) {
        this.project = project;
        this.definitions = root.get("networks");
        this.services = services;
        root.get("networks").entries().forEach(this::readNetwork);
        for (ComposeValue service : services.values()) {
            service.get("networks")
                    .entries()
                    .forEach((name, use) -> use.require(
                            name.equals("default")
                                    || root.get("networks").entries().containsKey(name),
                            "names '%s', which is not among the file's networks.".formatted(name)));
        }
        separates = services.keySet().stream()
                .anyMatch(one -> services.keySet().stream()
                        .anyMatch(other -> Collections.disjoint(networksOf(one), networksOf(other))));
    }

    private void readNetwork(String name, ComposeValue definition) {
        ComposeValue network = definition
                .ignoring("labels", "ipam", "driver_opts", "attachable", "enable_ipv4", "enable_ipv6")
                .allowing("name", "driver", "external", "internal");
        if (!network.get("driver").text().matches("|bridge|overlay")) {
            network.get("driver").needsHost("its network interfaces");
        }
        if (network.get("internal").isTrue()) {
            internal.add(name);
        }
    }

    private List<String> networksOf(String name) {
        ComposeValue service = Objects.requireNonNull(services.get(name));
        List<String> named = service.get("networks").names();
        return isAlone(service) ? List.of("only:" + name) : named.isEmpty() ? List.of("default") : named;
    }

    private static boolean isAlone(ComposeValue service) {
        return service.get("network_mode").text().equals("none");
    }

    /** Returns whether a service reaches nothing outside the project, and so cannot publish a port either. */
    boolean isInternal(String name) {
        return isAlone(Objects.requireNonNull(services.get(name))) || internal.containsAll(networksOf(name));
    }

    /** Sets a service's host names, and what it may reach. */
    void translate(String name, ComposeValue service, ObjectNode settings) {
        ComposeValue mode = service.get("network_mode");
        if (mode.text().equals("host")) {
            mode.needsHost("its network");
        }
        mode.require(mode.text().matches("|bridge|default|none"), "cannot share the network of another container.");
        Set<String> aliases = new LinkedHashSet<>(List.of(name));
        service.entries().forEach((key, value) -> {
            if (key.matches("container_name|hostname") && !value.text().isEmpty()) {
                aliases.add(value.text());
            } else if (key.equals("networks")) {
                value.entries().values().forEach(use -> aliases.addAll(aliasesIn(use)));
            }
        });
        services.values().stream()
                .flatMap(other -> other.get("links").names().stream())
                .filter(link -> link.startsWith(name + ":"))
                .forEach(link -> aliases.add(link.substring(name.length() + 1)));
        aliases.stream()
                .map(alias -> alias.toLowerCase(Locale.ROOT))
                .distinct()
                .filter(alias -> !alias.equals("localhost"))
                .forEach(settings.putArray("aliases")::add);
        for (String key : isAlone(service) ? List.<String>of() : networksOf(name)) {
            ComposeValue network = definitions.get(key);
            boolean external = ComposeMounts.isExternal(network);
            settings.withArrayProperty(external ? "externalNetworks" : "networkNames")
                    .add(ComposeMounts.nameOf(network, external ? key : project + "_" + key));
        }
        if (separates) {
            networksOf(name).forEach(settings.putArray("networkGroups")::add);
        }
        if (isInternal(name)) {
            settings.put("internalOnly", true);
        }
    }

    private static List<String> aliasesIn(ComposeValue use) {
        return use.ignoring(
                        "ipv4_address",
                        "ipv6_address",
                        "link_local_ips",
                        "mac_address",
                        "priority",
                        "gw_priority",
                        "driver_opts",
                        "interface_name")
                .allowing("aliases")
                .get("aliases")
                .names();
    }
}
