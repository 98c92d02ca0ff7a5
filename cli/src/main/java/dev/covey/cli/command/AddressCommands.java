package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey address} commands, which manage the cluster's stable address. */
@Command(name = "address", description = "Manages the cluster's stable address.")
public final class AddressCommands {

    private static final String VIRTUAL_IP = "virtual-ip";
    private static final String DNS_NAME = "dns-name";
    private static final String BALANCER = "balancer";
    private static final String DNS_ZONE = "dns-zone";
    private static final String NOTHING = "Nothing to set. Give --virtual-ip, --dns-name, --dns-zone or --balancer.";

    @Command(name = "show", description = "Shows the stable addresses and their status.")
    void show(@Mixin GlobalOptions options) {
        JsonNode address = options.client().get(ApiRequests.cluster()).json().path("address");
        if (address.isMissingNode()) {
            throw new CliException(
                    ExitCode.NOT_FOUND, "The cluster has no stable address. See 'covey address set --help'.");
        }
        options.output().show(address);
    }

    @Command(
            name = "set",
            description =
                    "Sets a virtual IP, DNS name, DNS zone or load balancer. Omitted settings are" + " unchanged.")
    void set(@Mixin GlobalOptions options, @Mixin SetOptions setOptions) {
        Map<String, ObjectNode> bodies = setOptions.bodies();
        if (bodies.isEmpty()) {
            throw new CliException(ExitCode.USAGE, NOTHING);
        }
        JsonNode answer = ApiRequests.body();
        for (Map.Entry<String, ObjectNode> each : bodies.entrySet()) {
            answer = options.client().put(path(each.getKey()), each.getValue()).json();
        }
        options.output().done(answer.path("address"), "Address saved. Check its status with 'covey address show'.");
    }

    private static String path(String kind) {
        return ApiRequests.of("address") + "/" + kind;
    }

    /** The options of {@code covey address set}. */
    static final class SetOptions {

        @ApiField("address")
        @Option(
                names = "--virtual-ip",
                paramLabel = "ADDRESS",
                description = "A free IPv4 address in the masters' network. The active master holds it.")
        @Nullable
        String virtualIp;

        @Option(
                names = "--interface",
                paramLabel = "NAME",
                description = "Network interface for the virtual IP. Defaults to the one on the same" + " subnet.")
        @Nullable
        String networkInterface;

        @ApiField("name")
        @Option(
                names = "--dns-name",
                paramLabel = "NAME",
                description = "DNS name that Covey keeps pointed at the masters.")
        @Nullable
        String dnsName;

        @ApiField("server")
        @Option(
                names = "--dns-server",
                paramLabel = "HOST[:PORT]",
                description = "The primary DNS server of the name's zone.")
        @Nullable
        String dnsServer;

        @ApiField({"secret", "keyName", "algorithm"})
        @Option(
                names = "--tsig-key-file",
                paramLabel = "FILE",
                description = "TSIG key for dynamic updates, in the format of tsig-keygen.")
        @Nullable
        Path keyFile;

        @ApiField("zone")
        @Option(names = "--dns-zone", paramLabel = "NAME", description = "DNS zone for the masters to serve.")
        @Nullable
        String dnsZone;

        @ApiField("port")
        @Option(
                names = "--dns-port",
                paramLabel = "PORT",
                description = "Port on which masters serve --dns-zone. Defaults to 53.")
        @Nullable
        Integer dnsPort;

        @Option(
                names = "--balancer",
                paramLabel = "HOST[:PORT]",
                description = "Address of a load balancer in front of the masters.")
        @Nullable
        String balancer;

        /** Returns the request bodies by address kind. */
        Map<String, ObjectNode> bodies() {
            Map<String, ObjectNode> bodies = new LinkedHashMap<>();
            if (virtualIp != null) {
                bodies.put(VIRTUAL_IP, ApiRequests.body("address", virtualIp, "interface", networkInterface));
            }
            if (dnsName != null) {
                if (dnsServer == null || keyFile == null) {
                    throw new CliException(ExitCode.USAGE, "--dns-name requires --dns-server and --tsig-key-file.");
                }
                ObjectNode body = TsigKeyFile.read(keyFile);
                bodies.put(DNS_NAME, body.put("name", dnsName).put("server", dnsServer));
            }
            if (dnsZone != null) {
                bodies.put(DNS_ZONE, ApiRequests.body("name", dnsZone, "port", dnsPort));
            }
            if (balancer != null) {
                bodies.put(BALANCER, ApiRequests.body("address", balancer));
            }
            return bodies;
        }
    }

    @Command(name = "delete", description = "Removes a stable address. Existing DNS records are not deleted.")
    void delete(@Mixin GlobalOptions options, @Mixin ConfirmOption confirm, @Mixin DeleteOptions deleteOptions) {
        Map<String, Boolean> all = new LinkedHashMap<>();
        all.put(VIRTUAL_IP, deleteOptions.virtualIp);
        all.put(DNS_NAME, deleteOptions.dnsName);
        all.put(DNS_ZONE, deleteOptions.dnsZone);
        all.put(BALANCER, deleteOptions.balancer);
        if (!all.containsValue(true)) {
            throw new CliException(ExitCode.USAGE, NOTHING);
        }
        confirm.ask("Remove this cluster address");
        all.forEach((kind, chosen) -> {
            if (chosen) {
                options.client().delete(path(kind));
            }
        });
        options.output().deleted("address", "Address removed.");
    }

    /** The options of {@code covey address delete}. */
    static final class DeleteOptions {

        @Option(names = "--virtual-ip", description = "Release the virtual IP.")
        boolean virtualIp;

        @Option(names = "--dns-name", description = "Stop updating the DNS name.")
        boolean dnsName;

        @Option(names = "--dns-zone", description = "Stop serving the DNS zone.")
        boolean dnsZone;

        @Option(names = "--balancer", description = "Remove the load balancer address.")
        boolean balancer;
    }
}
