package dev.covey.master.cluster.membership.ssh;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Joins a freshly installed server to this cluster and waits until it is Ready.
 *
 * @param host the address that SSH uses; the node's public address unless it is private
 * @param name empty for the server's host name
 * @param zone empty for none
 * @param installPackages whether a worker gets the packages for its purposes
 * @param masters the server must reach at least one of these
 * @param joinString creates a one-time join string for the node's roles
 * @param ready whether the node with this id is Ready
 * @param pause sleeps about half a second between checks
 */
record RemoteJoin(
        String host,
        String name,
        String zone,
        boolean installPackages,
        List<HostPort> masters,
        Supplier<String> joinString,
        Predicate<String> ready,
        Runnable pause,
        InstallProgressListener progress)
        implements PostInstallAction {

    private static final Duration SHORT = Duration.ofSeconds(30);

    /** Includes the installation of packages. */
    private static final Duration LONG = Duration.ofHours(1);

    private static final int READY_TRIES = 240;

    RemoteJoin {
        masters = List.copyOf(masters);
    }

    @Override
    public void check(RootShell root) {
        for (HostPort master : masters) {
            String command = "timeout 5 bash -c " + RootShell.quote("</dev/tcp/" + master.host() + "/" + master.port());
            if (root.run(command, "", SHORT).ok()) {
                progress.log("reaches " + master);
                return;
            }
            progress.log("does not reach " + master);
        }
        throw failed(
                "cluster_unreachable",
                "The server cannot reach any master at %s. Open these ports".formatted(masters)
                        + " towards the masters. If they are behind NAT, run 'covey node update"
                        + " NODE --public-address HOST' for each.");
    }

    @Override
    public String execute(RootShell root) {
        String node = join(root);
        verify(node);
        return node;
    }

    private String join(RootShell root) {
        progress.started(InstallStage.JOIN);
        StringBuilder command = new StringBuilder(InstallSteps.PROGRAM + " join - --service");
        // Users do not connect to a private address; the join finds the public one by itself.
        if (!HostLiterals.isPrivate(host)) {
            command.append(" --public-address ").append(RootShell.quote(host));
        }
        if (!name.isEmpty()) {
            command.append(" --node-name=").append(RootShell.quote(name));
        }
        if (!zone.isEmpty()) {
            command.append(" --zone=").append(RootShell.quote(zone));
        }
        if (!installPackages) {
            command.append(" --no-packages");
        }
        SshSession.Result result = root.run(command.toString(), joinString.get() + "\n", LONG);
        if (!result.ok()) {
            throw failed("install_failed", "Cannot join the cluster: " + result.errorLine());
        }
        // A worker that lacks packages has joined all the same, and its log must say so.
        result.error()
                .lines()
                .filter(line -> line.contains("packages"))
                .limit(5)
                .map(ObservedNode::cut)
                .forEach(progress::log);
        String node = RootShell.last(result.output());
        progress.ended(InstallStage.JOIN, "it is node " + node);
        return node;
    }

    private void verify(String node) {
        progress.started(InstallStage.VERIFY);
        for (int i = 0; i < READY_TRIES; i++) {
            if (ready.test(node)) {
                progress.ended(InstallStage.VERIFY, "the node is Ready");
                return;
            }
            pause.run();
        }
        throw failed(
                "node_not_ready",
                "Node '%s' does not report to the cluster. See 'journalctl -u".formatted(node)
                        + " covey' or /var/lib/covey/log on the server.");
    }

    private static ProblemException failed(String code, String message) {
        return new ProblemException(new Problem.Failed(code, message));
    }
}
