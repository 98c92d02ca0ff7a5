package dev.covey.simulation.console;

import dev.covey.master.cluster.membership.ServerProvisioner;
import dev.covey.master.cluster.membership.SshHostKey;
import dev.covey.master.cluster.membership.join.SshConnectHandler;
import dev.covey.master.cluster.membership.ssh.InstallStage;
import dev.covey.master.cluster.membership.ssh.PendingSshCredentials;
import dev.covey.master.cluster.membership.ssh.SshCredentials;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.simulation.master.JobUnfinishedError;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stands in for the servers that are connected over SSH. Each becomes a worker, unless the password is {@code wrong}.
 * The job runs under the simulation's lock; the other methods are thread-safe.
 */
final class SimulatedSshServers implements ServerProvisioner, OperationJob {

    private final JoiningMachines machines;
    private final Map<String, String> passwords = new ConcurrentHashMap<>();
    private final PendingSshCredentials credentials = new PendingSshCredentials(() -> 0);

    SimulatedSshServers(JoiningMachines machines) {
        this.machines = machines;
    }

    @Override
    public SshHostKey hostKey(String host, int port) {
        return new SshHostKey("ed25519", "SHA256:" + "a".repeat(43));
    }

    @Override
    public void remember(String operation, Access access) {
        remember(operation, access.password().orElse(""));
    }

    @Override
    public void remember(String operation, String password) {
        passwords.put(operation, password);
        credentials.keep(operation, new SshCredentials.Password(password));
    }

    /** Returns the passwords as the jobs for images read them. */
    PendingSshCredentials credentials() {
        return credentials;
    }

    @Override
    public String type() {
        return NODE_CONNECT;
    }

    @Override
    public List<String> stages() {
        return EnumSet.range(InstallStage.CONNECT, InstallStage.VERIFY).stream()
                .map(InstallStage::title)
                .toList();
    }

    @Override
    public boolean resumable() {
        return false;
    }

    /** Begins one more stage each time it runs, and ends when the node is ready. */
    @Override
    public String run(JobContext context) throws InterruptedException {
        var given = context.parameters(SshConnectHandler.Parameters.class);
        String node = "n-" + given.name();
        context.step();
        if (isReady(context, node)) {
            return node;
        }
        Optional<String> next = context.resources().require(CoreKinds.OPERATION, context.operation()).status().stream()
                .flatMap(status -> status.stages().stream())
                .filter(stage -> stage.startedAt().isEmpty())
                .map(OperationStatus.Stage::name)
                .findFirst();
        if (next.isPresent()) {
            context.stage(next.get());
            if (next.get().equals(InstallStage.CONNECT.title())) {
                logIn(context, given);
            } else if (next.get().equals(InstallStage.JOIN.title())) {
                machines.addWorker(node, given.name());
            }
        }
        throw new JobUnfinishedError();
    }

    private void logIn(JobContext context, SshConnectHandler.Parameters given) {
        if ("wrong".equals(passwords.remove(context.operation()))) {
            throw new ProblemException(new Problem.Failed("ssh_refused", "The server refused the password."));
        }
        context.log("logged in as " + given.user() + "@" + given.host());
    }

    private static boolean isReady(JobContext context, String node) {
        return context.resources()
                .get(CoreKinds.NODE, node)
                .flatMap(Resource::status)
                .filter(status -> status.state() == NodeStatus.State.READY)
                .isPresent();
    }
}
