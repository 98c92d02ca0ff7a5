package dev.covey.master.provision;

import dev.covey.model.HostPort;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Joins a freshly installed server to this cluster and waits until it is Ready.
 *
 * @param host the node's public address
 * @param name empty for the server's host name
 * @param zone empty for none
 * @param masters the server must reach at least one of these
 * @param joinString creates a one-time join string for the node's roles
 * @param ready whether the node with this id is Ready
 * @param pause sleeps about half a second between checks
 */
record Joining(
        String host,
        String name,
        String zone,
        List<HostPort> masters,
        Supplier<String> joinString,
        Predicate<String> ready,
        Runnable pause,
        Progress progress)
        implements Purpose {

    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final int READY_TRIES = 240;

    Joining {
        masters = List.copyOf(masters);
    }

    @Override
    public void check(Root root) {
        for (HostPort master : masters) {
            String command =
                    "timeout 5 bash -c "
                            + Root.quote("</dev/tcp/" + master.host() + "/" + master.port());
            if (root.run(command, "", SHORT).ok()) {
                progress.log("reaches " + master);
                return;
            }
            progress.log("does not reach " + master);
        }
        throw failed(
                "cluster_unreachable",
                "Expected the server to reach a master at %s, but it reaches none. Open these ports"
                                .formatted(masters)
                        + " towards the masters.");
    }

    @Override
    public String fulfil(Root root) {
        String node = join(root);
        verify(node);
        return node;
    }

    private String join(Root root) {
        progress.started(Stage.JOIN);
        StringBuilder command = new StringBuilder(Installation.PROGRAM + " join - --service");
        command.append(" --public-address ").append(Root.quote(host));
        if (!name.isEmpty()) {
            command.append(" --node-name ").append(Root.quote(name));
        }
        if (!zone.isEmpty()) {
            command.append(" --zone ").append(Root.quote(zone));
        }
        String output =
                root.must("join the cluster", command.toString(), joinString.get() + "\n", LONG);
        String node = Root.last(output);
        progress.ended(Stage.JOIN, "it is node " + node);
        return node;
    }

    private void verify(String node) {
        progress.started(Stage.VERIFY);
        for (int i = 0; i < READY_TRIES; i++) {
            if (ready.test(node)) {
                progress.ended(Stage.VERIFY, "the node is Ready");
                return;
            }
            pause.run();
        }
        throw failed(
                "node_not_ready",
                "Expected node '%s' to report to the cluster, but it does not. See 'journalctl -u"
                                .formatted(node)
                        + " covey' or /var/lib/covey/log on the server.");
    }

    private static ProblemException failed(String code, String message) {
        return new ProblemException(new Problem.Failed(code, message));
    }
}
