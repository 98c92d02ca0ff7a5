package dev.covey.node.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TerminalQrCode;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.preflight.ProvidedCertificate;
import dev.covey.runtime.task.TaskRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Prints the console address, share links and join command after {@code covey up} starts a cluster. */
final class WelcomeBanner {

    private static final int LINK_TRIES = 150;
    private static final String INDENT = " ".repeat(17);
    private static final String API = "/v1/clusters/self";

    private final ApiClient client;
    private final OutputPrinter output;
    private final Optional<FirstLinkCheck> check;
    private final ObjectNode facts = Json.object();

    WelcomeBanner(ApiClient client, OutputPrinter output, Optional<FirstLinkCheck> check) {
        this.client = client;
        this.output = output;
        this.check = check;
    }

    /** Prints the summary. {@code password} is the hint for the first login. */
    void print(NodeFile node, String password) {
        facts.put("cluster", node.clusterName()).put("node", node.name());
        lines("", "Cluster '%s' runs on '%s'.".formatted(node.clusterName(), node.name()));
        // The node's file keeps the addresses that it was created with.
        Api.Node own = Api.Node.of(client.get(API + "/nodes/" + node.nodeId()));
        row("console", "Console", console(node, own.publicAddress()));
        NodeLink link = Json.read(own.linksJson().path(0), NodeLink.class);
        link.local().ifPresent(host -> row("privateConsole", "  (private)", console(node, host)));
        link.ipv6().ifPresent(host -> row("ipv6Console", "  (IPv6)", console(node, host)));
        if (!password.isEmpty()) {
            row("login", "Log in as", "admin, " + password);
            if (!trusted(node)) {
                lines(INDENT + "Your browser will warn of the certificate, which the cluster has made itself.");
            }
        }
        firstUser(node);
        if (node.certificate().isEmpty() && !Api.Cluster.of(client.get(API)).hasAcme()) {
            row("certificateCommand", "Certificate", "covey cert acme --agree");
            lines(INDENT + "(a free one from Let's Encrypt, also for a public IP address; it needs port 80)");
        }
        joinCommand();
        ports(own.name(), node.ports());
        if (output.isMachineReadable()) {
            output.document(facts);
        }
    }

    /** A user has share links once a worker serves an inbound; that takes a moment after the start. */
    private Api.CheckedLinks links(String user) {
        String path = API + "/users/" + ApiClient.encodeSegment(user) + "/link";
        Api.CheckedLinks links = Api.CheckedLinks.of(client.get(path));
        for (int i = 0; i < LINK_TRIES && links.links().isEmpty() && mayBecomeActive(); i++) {
            TaskRunner.pause(Duration.ofMillis(200));
            links = Api.CheckedLinks.of(client.get(path));
        }
        if (links.links().isEmpty() && firstInbounds().findAny().isPresent()) {
            output.note("No worker serves an inbound yet; see 'covey inbound list'.");
            firstInbounds()
                    .map(inbound -> inbound.status().why())
                    .filter(why -> !why.isEmpty())
                    .findFirst()
                    .ifPresent(output::note);
        }
        return links;
    }

    /** Waiting does not bring a masquerade site back. */
    private boolean mayBecomeActive() {
        return firstInbounds().anyMatch(inbound -> !inbound.status().reason().equals("masqueradeDown"));
    }

    private Stream<Api.Inbound> firstInbounds() {
        return Api.InboundList.of(client.get(API + "/inbounds?limit=10")).items().stream();
    }

    private void firstUser(NodeFile node) {
        // Any other user is somebody's account, whose subscription URL must not be printed unasked.
        String name = DefaultVpnSetup.USER;
        if (Api.UserList.of(client.list(API + "/users?q=" + name)).items().stream()
                .noneMatch(user -> user.name().equals(name))) {
            return;
        }
        Api.CheckedLinks links = links(name);
        String link = links.links().isEmpty() ? "" : links.links().getFirst().link();
        if (!link.isEmpty()) {
            check.ifPresent(each -> row("linkCheck", "Link check", each.run(link)));
        }
        String subscription = links.subscriptionUrl();
        boolean trusted = trusted(node);
        if (trusted) {
            row("subscriptionUrl", "Subscription", subscription);
            lines(TerminalQrCode.lines(subscription));
        } else if (!link.isEmpty()) {
            row("link", "Share link", link);
            lines(TerminalQrCode.lines(link));
            lines(INDENT + why(node));
        }
        if (!trusted) {
            row("subscriptionUrl", "Subscription", subscription);
        } else if (!link.isEmpty()) {
            row("link", "Share link", link);
        }
        if (links.hasAddressWarning()) {
            lines(
                    INDENT
                            + "Before you hand out URLs, give the cluster a name, so that it can move: covey cluster update --subscription-urls");
        }
    }

    /** Apps fetch a subscription only from a server whose certificate they trust. */
    private static boolean trusted(NodeFile node) {
        return node.certificate()
                .flatMap(file ->
                        node.certificateKey().map(key -> ProvidedCertificate.trusted(Path.of(file), Path.of(key))))
                .orElse(false);
    }

    private static String why(NodeFile node) {
        String why = node.certificate()
                .map(file -> "they do not trust the certificate " + file)
                .orElse("its certificate is the cluster's own");
        return "Apps accept this share link, but not the subscription URL below: " + why + ".";
    }

    private void joinCommand() {
        try {
            Api.JoinStringWithSecret made = Api.JoinStringWithSecret.of(client.post(
                    API + "/join-strings",
                    new Api.CreateJoinStringRequest().role("worker").ttlSeconds(3600)));
            row("joinCommand", "Add a server", made.command());
            lines(INDENT + "(on the new server, as root, within an hour; more: covey join-info)");
        } catch (CliException exception) {
            row("joinCommand", "Add a server", "covey join-info");
        }
    }

    private void ports(String name, NodePorts own) {
        int subscriptions = (int) Api.Cluster.of(client.get(API)).subscriptionPort();
        PortsToOpen open = PortsToOpen.of(
                name,
                List.of(own.https(), own.agents(), own.raft(), subscriptions),
                Api.InboundList.of(client.list(API + "/inbounds")).items(),
                Api.PanelList.of(client.list(API + "/panels")).items());
        open.tcp().forEach(facts.putArray("ports")::add);
        open.udp().forEach(port -> facts.withArray("udpPorts").add(port));
        lines("  %-14s %s".formatted("Ports to open", open.text()));
    }

    private void row(String key, String name, String value) {
        facts.put(key, value);
        lines("  %-14s %s".formatted(name, value).stripTrailing());
    }

    private void lines(String... lines) {
        lines(List.of(lines));
    }

    private void lines(List<String> lines) {
        if (!output.isMachineReadable()) {
            output.lines(lines);
        }
    }

    private static String console(NodeFile node, String host) {
        return "https://" + new HostPort(host, node.ports().https());
    }
}
