package dev.covey.node.command;

import dev.covey.agent.vpn.probe.AccountCheck;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.UserTerminal;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.DisplayNames;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.program.XrayLocator;
import dev.covey.pki.secretfile.SecretFile;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code covey up} command, which creates a one-server cluster if needed and runs it. */
@Command(name = "up", description = "Creates a one-server cluster if needed and runs it.")
final class UpCommand implements Runnable {

    private static final Duration LINK_TIMEOUT = Duration.ofSeconds(30);

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Mixin
    NodeOptions options = new NodeOptions();

    @Option(names = "--name", description = "Name of the cluster. Defaults to covey.")
    @Nullable
    String name;

    @Option(
            names = "--masquerade",
            paramLabel = "HOST[:PORT]",
            description = "TLS 1.3 site that the first inbound masquerades as.")
    @Nullable
    String masquerade;

    @Option(
            names = "--inbound-port",
            paramLabel = "P",
            description = "Port of the first inbound. Defaults to 443 if it is free.")
    @Nullable
    Integer inboundPort;

    @Option(names = "--service", description = "Run as a background service.")
    boolean service;

    @Override
    public void run() {
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        OutputPrinter output = connection.output();
        boolean changed = false;
        if (directory.node().isEmpty()) {
            bootstrap(directory, output);
        } else {
            checkCluster(directory, output);
            changed = options.change(directory);
        }
        if (service) {
            output.note(NodeRunner.serve(directory, changed));
            afterStart(directory, output);
        } else if (directory.holder().isPresent()) {
            NodeRunner.awaitReady(directory);
            afterStart(directory, output);
            String what = changed ? "restart it to apply the options" : "nothing to start";
            output.note("The node is already running as process %s: %s."
                    .formatted(directory.holder().orElse("?"), what));
        } else {
            NodeRunner.run(directory, () -> {
                afterStart(directory, output);
                output.note("Running. Press Ctrl-C to stop.");
            });
        }
    }

    private void bootstrap(DataDirectory directory, OutputPrinter output) {
        DefaultVpnSetup.check(masquerade, inboundPort);
        NodePlan plan = options.planEvenOffline();
        DefaultVpnSetup.checkPortIsFree(plan, masquerade, inboundPort);
        String cluster = name == null ? "covey" : name;
        output.note("Creating cluster '%s' in %s.".formatted(cluster, directory.root()));
        plan.warnings().forEach(output::note);
        CreateCommand.bootstrap(directory, cluster, plan, false);
        SecretFile.write(directory.firstSteps(), "to do\n");
    }

    /** Rejects or warns about bootstrap options that cannot change an existing cluster. */
    private void checkCluster(DataDirectory directory, OutputPrinter output) {
        String there = NodeRunner.requireNode(directory).clusterName();
        if (name != null && !DisplayNames.normalized(name).equals(there)) {
            throw new ProblemException(new Problem.Conflict(
                    "other_cluster",
                    "Cannot start cluster '%s': %s holds cluster '%s'. Leave --name out, or choose another --data-dir."
                            .formatted(name, directory.root(), there)));
        }
        DefaultVpnSetup.check(masquerade, inboundPort);
        boolean asked = masquerade != null || inboundPort != null;
        if (asked && !Files.exists(directory.firstSteps())) {
            output.note("--masquerade and --inbound-port apply only to the first start. Use 'covey inbound create'"
                    + " or 'covey inbound update'.");
        }
    }

    private void afterStart(DataDirectory directory, OutputPrinter output) {
        NodeFile node = NodeRunner.requireNode(directory);
        if (!node.master()) {
            NodeRunner.ready(output, directory);
            return;
        }
        ApiClient client = NodeRunner.client(directory);
        options.syncToCluster(client, node);
        String password = "";
        DefaultVpnSetup steps = new DefaultVpnSetup(client);
        Optional<FirstLinkCheck> check = Optional.empty();
        if (Files.exists(directory.firstSteps())) {
            // Later starts leave the inbound to the probes, because a check would count against the user's limits.
            if (steps.create(node, masquerade, inboundPort)) {
                check = XrayLocator.find()
                        .map(xray -> new AccountCheck(xray, directory.agent().resolve("link-check")))
                        .map(bundled -> new FirstLinkCheck(bundled, LINK_TIMEOUT));
            }
            password = password(directory);
            SecretFile.delete(directory.firstSteps());
        }
        new WelcomeBanner(client, output, check).print(node, password);
        // These come last, because the QR code pushes earlier lines off the screen.
        if (!"root".equals(System.getProperty("user.name"))) {
            output.note("Only root gets port 443, the firewall, private networks and a start at boot;"
                    + " with sudo, this makes a second cluster.");
        }
        steps.remarks().forEach(output::note);
    }

    /** Returns the password once on a terminal; otherwise the path of the file that holds it until the first login. */
    private static String password(DataDirectory directory) {
        if (UserTerminal.find().isEmpty()) {
            return "with the password in " + directory.adminPassword() + " (deleted at the first login)";
        }
        String password =
                SecretFile.readText(directory.adminPassword(), 1024).orElse("").strip();
        SecretFile.delete(directory.adminPassword());
        return "password " + password + " (shown only once)";
    }
}
