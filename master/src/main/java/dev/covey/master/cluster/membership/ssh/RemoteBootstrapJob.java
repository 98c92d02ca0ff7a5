package dev.covey.master.cluster.membership.ssh;

import dev.covey.master.cluster.membership.join.SshConnectHandler;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import java.util.List;

/** Bootstraps a new cluster on a server over SSH, and adds it to this console as a linked cluster. */
public final class RemoteBootstrapJob implements OperationJob {

    /** The type of these operations. */
    public static final String TYPE = "cluster-connect";

    private final SshInstaller installer;
    private final ClusterLinker linker;

    /** Links a new cluster to this one. Blocking; thread-safe. */
    public interface ClusterLinker {

        /**
         * Links the cluster and returns its id.
         *
         * @param caDigest SHA-256 of its CA, hex
         * @param token in plain text
         * @param adminPassword its first password
         */
        String link(String name, String host, String caDigest, String token, String adminPassword);
    }

    /** Creates the job. */
    public RemoteBootstrapJob(SshInstaller installer, ClusterLinker linker) {
        this.installer = installer;
        this.linker = linker;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return InstallStage.forBootstrap();
    }

    /** Returns false: the SSH credentials exist only in this master's memory. */
    @Override
    public boolean resumable() {
        return false;
    }

    @Override
    public String run(JobContext context) {
        var given = context.parameters(SshConnectHandler.Parameters.class);
        String console = context.resources().list(CoreKinds.OWN_CLUSTER).stream()
                .map(Resource::name)
                .findFirst()
                .orElseThrow();
        return installer.run(
                context,
                progress -> new RemoteBootstrap(given.host(), given.name(), given.zone(), console, linker, progress));
    }
}
