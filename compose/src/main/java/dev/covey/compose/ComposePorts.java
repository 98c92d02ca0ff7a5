package dev.covey.compose;

import dev.covey.model.guests.PublishedPort;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates the ports of one service. A site's web port, or a service's only port if that is TCP on all addresses,
 * goes to the load balancers. All other ports become host ports, so that they share one address as they do in Docker.
 */
final class ComposePorts {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    /** A service's TLS port must differ from its plain port, but is opened only for a domain. */
    private static final int UNUSED_TLS_PORT = 4443;

    private static final int MAX_RANGE = 32;
    private static final String RANGE = "[0-9]{1,5}(?:-[0-9]{1,5})?";
    private static final Pattern PORT = Pattern.compile(
            "(?:(?:(?<address>.*):)?(?<outside>%1$s)?:)?(?<inside>%1$s)(?:/(?<protocol>tcp|udp))?".formatted(RANGE),
            Pattern.CASE_INSENSITIVE);

    /**
     * One port of the file.
     *
     * @param address empty for all
     * @param outside 0 if the file leaves the choice to the engine
     */
    private record Mapping(String address, int outside, int inside, String protocol) {
        boolean isTcp() {
            return protocol.equals("tcp");
        }
    }

    private final ComposeProject project;
    private final ComposeValue service;
    private final ObjectNode settings;
    private final Map<Mapping, ComposeValue> mappings = new LinkedHashMap<>();

    private ComposePorts(ComposeProject project, ComposeValue service, ObjectNode settings) {
        this.project = project;
        this.service = service;
        this.settings = settings;
    }

    /** Sets the fields that follow from a service's ports and domains. */
    static void translate(ComposeProject project, ComposeValue service, ObjectNode settings, boolean internal) {
        ComposePorts ports = new ComposePorts(project, service, settings);
        if (internal) {
            service.get("ports")
                    .items()
                    .forEach(port -> port.warn(
                            "is not published, as in Docker, because all networks of the service are internal."));
        } else {
            service.get("ports").items().forEach(ports::read);
        }
        ports.assign();
    }

    private void assign() {
        ComposeValue extension = service.get(ComposeExtension.KEY);
        List<Mapping> all = List.copyOf(mappings.keySet());
        if (!extension.get("domains").items().isEmpty()) {
            serveAsSite(extension.get("instancePort"));
        } else if (all.size() == 1
                && all.getFirst().isTcp()
                && all.getFirst().address().isEmpty()) {
            balance(all.getFirst(), extension.get("healthPath").isSet() ? "http" : "tcp");
        }
        if (!mappings.isEmpty()) {
            ComposeValue replicas = ComposeService.replicas(service);
            replicas.require(
                    replicas.textOr("1").equals("1"), "must be 1 for a service with several ports, UDP or an address.");
        }
        mappings.forEach((port, source) -> {
            publish(port, source);
            if (!port.address().isEmpty()) {
                source.warn("opens its port on %s of the service's worker only.".formatted(port.address()));
            }
            settings.withArrayProperty("hostPorts")
                    .addObject()
                    .put("outside", port.outside())
                    .put("inside", port.inside())
                    .put("protocol", port.protocol())
                    .put("address", port.address());
        });
    }

    private void balance(Mapping only, String protocol) {
        ComposeValue source = Objects.requireNonNull(mappings.remove(only));
        publish(only, source);
        if (protocol.equals("tcp")
                && !ComposeService.replicas(service).textOr("1").equals("1")) {
            source.warn("is served by the load balancers, so the instances see their address instead of the client's.");
        }
        settings.put("port", only.outside()).put("instancePort", only.inside()).put("protocol", protocol);
        if (only.outside() == HTTPS_PORT) {
            settings.put("tlsPort", UNUSED_TLS_PORT);
        }
    }

    private void publish(Mapping port, ComposeValue source) {
        source.require(
                port.outside() == 0 || project.publish(port.outside() + "/" + port.protocol()),
                "publishes port %d, which this file has published already.".formatted(port.outside()));
    }

    /** A site is reached through its domains on the shared ports, so its web port is not published. */
    private void serveAsSite(ComposeValue chosen) {
        List<Integer> tcp = mappings.keySet().stream()
                .filter(Mapping::isTcp)
                .map(Mapping::inside)
                .distinct()
                .toList();
        service.get("ports")
                .require(
                        chosen.isSet() || tcp.size() < 2,
                        "has several TCP ports. Name the one that the domains lead to as instancePort in x-covey.");
        String web = Optional.of(chosen)
                .filter(ComposeValue::isSet)
                .map(ComposeValue::text)
                .or(() -> tcp.stream().findFirst().map(String::valueOf))
                .or(() -> service.get("expose").names().stream().findFirst())
                .orElse(String.valueOf(HTTP_PORT))
                .replace("/tcp", "");
        Predicate<Mapping> isWeb = port -> port.isTcp() && web.equals(String.valueOf(port.inside()));
        mappings.forEach((port, at) -> {
            if (isWeb.test(port) && port.outside() != HTTP_PORT) {
                at.warn("is not published, because the service's domains lead to it on the ports 80 and 443.");
            }
        });
        mappings.keySet().removeIf(isWeb);
        settings.put("port", HTTP_PORT).put("protocol", "http").put("instancePort", web);
    }

    private void read(ComposeValue port) {
        Matcher parts = PORT.matcher(port.isMapping() ? shortForm(port) : port.text());
        if (!parts.matches()) {
            port.refuse("must be a port such as 8080:80 or 53:53/udp.");
            return;
        }
        List<Integer> inside = numbers(parts.group("inside"));
        List<Integer> outside =
                parts.group("outside") == null ? inside.stream().map(_ -> 0).toList() : numbers(parts.group("outside"));
        if (inside.isEmpty() || inside.size() > MAX_RANGE || inside.size() != outside.size()) {
            port.refuse("must have two ranges of the same length, with at most %d ports.".formatted(MAX_RANGE));
            return;
        }
        String protocol =
                Objects.requireNonNullElse(parts.group("protocol"), "tcp").toLowerCase(Locale.ROOT);
        String address = address(port, Objects.requireNonNullElse(parts.group("address"), ""));
        for (int i = 0; i < inside.size(); i++) {
            mappings.putIfAbsent(
                    new Mapping(address, project.publishedPort(outside.get(i)), inside.get(i), protocol), port);
        }
    }

    private static String address(ComposeValue port, String given) {
        return switch (given.replaceAll("[\\[\\]]", "")) {
            case "", "0.0.0.0", "::" -> "";
            case "::1" -> "127.0.0.1";
            default ->
                port.attempt(() -> new PublishedPort(1, 1, PublishedPort.PortProtocol.TCP, given).address())
                        .orElse("");
        };
    }

    private static List<Integer> numbers(String range) {
        String[] ends = range.split("-", 2);
        return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                .boxed()
                .toList();
    }

    /** The mode chooses between Swarm's routing mesh and the host, which {@link #assign} decides instead. */
    private static String shortForm(ComposeValue port) {
        port.allowing("name", "host_ip", "published", "target", "protocol", "app_protocol", "mode");
        return "%s:%s:%s/%s"
                .formatted(
                        port.get("host_ip").text(),
                        port.get("published").text(),
                        port.get("target").text(),
                        port.get("protocol").textOr("tcp"));
    }
}
