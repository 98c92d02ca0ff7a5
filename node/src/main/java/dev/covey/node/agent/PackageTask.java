package dev.covey.node.agent;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.packages.PackageInstaller;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.model.cluster.nodes.ProgramSet;
import dev.covey.wire.v1.NodeRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out {@code covey node prepare} on this node.
 *
 * @param whenInstalled makes the agent report what it can run now
 */
record PackageTask(HostPrograms programs, Runnable whenInstalled) implements NodeTask {
    private static final Logger LOG = LoggerFactory.getLogger(PackageTask.class);

    /** One installation at a time: the second would find the package manager locked. */
    @Override
    public synchronized int run(NodeRequest request, NodeReplyStream reply) throws IOException {
        List<String> words = request.getInstallPackages().getSetsList();
        List<ProgramSet> sets = Stream.of(ProgramSet.values())
                .filter(set -> words.contains(set.word()))
                .toList();
        if (sets.size() != words.size()) {
            throw new IOException("The worker runs an older version of Covey.");
        }
        try {
            new PackageInstaller(programs, line -> send(reply, line)).install(sets);
        } finally {
            whenInstalled.run();
        }
        return 0;
    }

    /** Installs the distribution's updates, after any installation that is under way. */
    synchronized void update(NodeReplyStream reply) throws IOException {
        reply.begun();
        try {
            new PackageInstaller(programs, line -> send(reply, line)).update();
        } finally {
            whenInstalled.run();
        }
    }

    /** A cancelled operation must not interrupt the package manager. */
    private static void send(NodeReplyStream reply, String line) {
        LOG.info("{}", line);
        try {
            reply.output(line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.debug("nobody follows the installation", e);
        }
    }
}
