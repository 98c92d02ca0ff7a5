package dev.covey.node.command;

import dev.covey.cli.command.GlobalOptions;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.node.bootstrap.ClusterBootstrap;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.password.PasswordPolicy;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey create} command. */
@Command(name = "create", description = "Creates a cluster and runs its first node.")
final class CreateCommand implements Runnable {

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Mixin
    NodeOptions options = new NodeOptions();

    @Parameters(paramLabel = "NAME", description = "The cluster's name.")
    String name = "";

    @Option(names = "--no-worker", description = "Make this node a master only, without workloads.")
    boolean noWorker;

    @Option(names = "--service", description = "Run as a background service.")
    boolean service;

    @Override
    public void run() {
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        NodeRunner.requireNoNode(directory);
        NodePlan plan = options.plan();
        plan.warnings().forEach(connection.output()::note);
        bootstrap(directory, name, plan, noWorker);
        connection.output().note("Cluster '" + name + "' is created.");
        connection.output().note("The password of 'admin' is in " + directory.adminPassword() + ".");
        if (service) {
            connection.output().note(NodeRunner.serve(directory, false));
            NodeRunner.ready(connection.output(), directory);
        } else {
            NodeRunner.run(directory, () -> NodeRunner.ready(connection.output(), directory));
        }
    }

    /** Runs the preflight checks and bootstraps a cluster; returns the initial admin password. */
    static String bootstrap(DataDirectory directory, String name, NodePlan plan, boolean noWorker) {
        IdGenerator ids = IdGenerator.secure();
        String password = PasswordPolicy.generate(ids::secret);
        Set<NodeRole> roles = noWorker ? Set.of(NodeRole.MASTER) : Set.of(NodeRole.MASTER, NodeRole.WORKER);
        NodePlan.check(plan.faults(directory.root(), roles, Clock.system().instant()));
        new ClusterBootstrap(Clock.system(), ids).bootstrap(directory, name, plan, roles, password);
        return password;
    }
}
