package dev.covey.cli.command.cluster.settings;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.json.JsonView;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
        Api.Address address =
                Api.Cluster.of(options.client().get(ApiRequests.cluster())).address();
        if (!address.exists()) {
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
        Map<String, JsonView> bodies = setOptions.bodies();
        if (bodies.isEmpty()) {
            throw new CliException(ExitCode.USAGE, NOTHING);
        }
        Api.Cluster answer = new Api.Cluster();
        for (Map.Entry<String, JsonView> each : bodies.entrySet()) {
            answer = Api.Cluster.of(options.client().put(path(each.getKey()), each.getValue()));
        }
        options.output().done(answer.address(), "Address saved. Check its status with 'covey address show'.");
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
        Map<String, JsonView> bodies() {
            Map<String, JsonView> bodies = new LinkedHashMap<>();
            if (virtualIp != null) {
                bodies.put(
                        VIRTUAL_IP,
                        new Api.SetVirtualIpRequest().address(virtualIp).interfaceValue(networkInterface));
            }
            if (dnsName != null) {
                if (dnsServer == null || keyFile == null) {
                    throw new CliException(ExitCode.USAGE, "--dns-name requires --dns-server and --tsig-key-file.");
                }
                bodies.put(DNS_NAME, TsigKeyFile.read(keyFile).name(dnsName).server(dnsServer));
            }
            if (dnsZone != null) {
                bodies.put(DNS_ZONE, new Api.SetDnsZoneRequest().name(dnsZone).port(dnsPort));
            }
            if (balancer != null) {
                bodies.put(BALANCER, new Api.SetBalancerAddressRequest().address(balancer));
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
