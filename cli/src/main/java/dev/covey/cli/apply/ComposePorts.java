package dev.covey.cli.apply;

import dev.covey.cli.api.Api.CreateClusterRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Translates the ports of one service of a Compose file. A site's web port, or a service's only port if that is TCP,
 * goes to the load balancers. All other ports become host ports, so that they share one address as they do in Docker.
 */
final class ComposePorts {
    private static final int HTTP_PORT = 80;
    private static final int MAX_RANGE = 32;
    private static final String RANGE = "[0-9]{1,5}(?:-[0-9]{1,5})?";
    private static final Pattern PORT = Pattern.compile(
            "(?:(?:(?<address>.*):)?(?<outside>%1$s):)?(?<inside>%1$s)(?:/(?<protocol>tcp|udp))?".formatted(RANGE));

    /**
     * One port of the file.
     *
     * @param outside 0 if the file leaves the choice to the engine
     */
    private record Mapping(ComposeValue source, String address, int outside, int inside, String protocol) {
        boolean isTcp() {
            return protocol.equals("tcp");
        }

        void publishIn(ComposeProject project) {
            source.require(
                    outside != 0 && address.matches("|0\\.0\\.0\\.0"),
                    "must name a published port and no address, because Covey listens on all. Or give the service a domain in x-covey.");
            source.require(
                    outside == 0 || project.publish(outside + "/" + protocol),
                    "publishes port %d, which this file has published already.".formatted(outside));
        }
    }

    private final ComposeProject project;
    private final ComposeValue definition;
    private final List<Mapping> mappings = new ArrayList<>();
    private final Map<String, Object> fields = new LinkedHashMap<>();

    private ComposePorts(ComposeProject project, ComposeValue definition) {
        this.project = project;
        this.definition = definition;
        definition.get("ports").items().forEach(this::read);
    }

    /** Returns the fields of a service's cluster that follow from its ports and domains. */
    static Map<String, Object> fieldsOf(ComposeProject project, ComposeValue service) {
        return new ComposePorts(project, service).translate();
    }

    private Map<String, Object> translate() {
        ComposeValue extension = definition.get(ComposeProject.EXTENSION);
        if (!extension.get("domains").items().isEmpty()) {
            serveAsSite(extension.get(CreateClusterRequest.INSTANCE_PORT));
        } else if (mappings.size() == 1 && mappings.getFirst().isTcp()) {
            Mapping only = mappings.removeFirst();
            only.publishIn(project);
            fields.put(CreateClusterRequest.PORT, only.source().toNode(only.outside()));
            fields.put(CreateClusterRequest.INSTANCE_PORT, only.source().toNode(only.inside()));
            fields.put(
                    CreateClusterRequest.PROTOCOL,
                    extension.get(CreateClusterRequest.HEALTH_PATH).isSet() ? "http" : "tcp");
        }
        if (!mappings.isEmpty()) {
            ComposeValue replicas = definition.get("deploy").get("replicas");
            replicas.require(replicas.textOr("1").equals("1"), "must be 1 for a service with several ports or UDP.");
            mappings.forEach(port -> port.publishIn(project));
            fields.put(
                    CreateClusterRequest.HOST_PORTS,
                    definition
                            .get("ports")
                            .toNode(mappings.stream()
                                    .map(port -> Map.of(
                                            "outside",
                                            port.outside(),
                                            "inside",
                                            port.inside(),
                                            "protocol",
                                            port.protocol()))
                                    .toList()));
        }
        return fields;
    }

    /** A site is reached through its domains on the shared ports, so its web port is not published. */
    private void serveAsSite(ComposeValue chosen) {
        List<Mapping> tcp = mappings.stream().filter(Mapping::isTcp).toList();
        definition
                .get("ports")
                .require(
                        chosen.isSet() || tcp.size() < 2,
                        "has several TCP ports. Name the one that the domains lead to as instancePort in x-covey.");
        String web = Optional.of(chosen)
                .filter(ComposeValue::isSet)
                .map(ComposeValue::text)
                .or(() -> tcp.stream().findFirst().map(port -> String.valueOf(port.inside())))
                .or(() -> definition.get("expose").names().stream().findFirst())
                .orElse(String.valueOf(HTTP_PORT))
                .replace("/tcp", "");
        mappings.removeIf(port -> port.isTcp() && web.equals(String.valueOf(port.inside())));
        fields.put(CreateClusterRequest.PORT, HTTP_PORT);
        fields.put(CreateClusterRequest.PROTOCOL, "http");
        fields.put(CreateClusterRequest.INSTANCE_PORT, web);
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
        String address = Objects.requireNonNullElse(parts.group("address"), "");
        String protocol = Objects.requireNonNullElse(parts.group("protocol"), "tcp");
        for (int i = 0; i < inside.size(); i++) {
            mappings.add(new Mapping(port, address, outside.get(i), inside.get(i), protocol));
        }
    }

    private static List<Integer> numbers(String range) {
        String[] ends = range.split("-", 2);
        return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                .boxed()
                .toList();
    }

    /** The mode chooses between Swarm's routing mesh and the host, which {@link #translate} decides instead. */
    private static String shortForm(ComposeValue port) {
        port.allowing("name", "host_ip", "published", "target", "protocol", "app_protocol", "mode");
        return Stream.of("host_ip", "published", "target")
                        .map(key -> port.get(key).text())
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining(":"))
                + "/" + port.get("protocol").textOr("tcp");
    }
}
