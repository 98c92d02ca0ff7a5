package dev.covey.node.master;

import dev.covey.master.cluster.membership.ServerProvisioner;
import dev.covey.master.cluster.membership.SshHostKey;
import dev.covey.master.cluster.membership.ssh.ConnectJob;
import dev.covey.master.cluster.membership.ssh.PendingSshCredentials;
import dev.covey.master.cluster.membership.ssh.SshConnector;
import dev.covey.master.cluster.membership.ssh.SshCredentials;
import dev.covey.master.cluster.membership.ssh.SshInstaller;
import dev.covey.master.cluster.membership.ssh.SshTarget;
import dev.covey.master.cluster.status.PackageSource;
import dev.covey.master.cluster.upgrade.ReleaseRepository;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostPort;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.node.bundle.PackageTarball;
import dev.covey.node.program.BuildVersion;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.util.List;
import java.util.stream.Stream;

/** Wires up the installation of Covey on new servers. Safe from any thread. */
final class ProvisioningComponent implements ServerProvisioner, PackageSource {

    private final PendingSshCredentials credentials;
    private final PackageBuilder builder;
    private final ReleaseRepository releases;

    ProvisioningComponent(PackageBuilder builder, ReleaseRepository releases, Clock clock) {
        this.releases = releases;
        this.builder = builder;
        this.credentials = new PendingSshCredentials(clock::nanos);
    }

    /** Packs the program before the first server asks for it. */
    void prepare() {
        builder.prepare();
    }

    /** Cancels the work that {@link #prepare} started. */
    void stop() {
        builder.stop();
    }

    /** Creates the job that adds servers over SSH. */
    ConnectJob job(Store store, ConnectJob.JoinStringSource source) {
        return new ConnectJob(new ConnectJob.Dependencies(
                installer(), () -> masters(new Resources(store.view())), source, TaskRunner::pause));
    }

    /** Installs the program on servers. */
    SshInstaller installer() {
        return new SshInstaller(
                credentials,
                () -> {
                    PackageTarball tarball = builder.tarball();
                    return new SshInstaller.PackageFile(tarball.file(), tarball.sha256());
                },
                BuildVersion.text());
    }

    /** Where a server must be able to reach masters: the API to join, the agents' port to work. */
    private static List<HostPort> masters(Resources resources) {
        return resources.list(CoreKinds.NODE).stream()
                .map(Resource::spec)
                .filter(NodeSpec::master)
                .flatMap(ProvisioningComponent::endpoints)
                .toList();
    }

    private static Stream<HostPort> endpoints(NodeSpec master) {
        return Stream.of(master.ports().https(), master.ports().agents())
                .flatMap(port -> master.bestLink().hosts().stream().map(host -> new HostPort(host, port)));
    }

    @Override
    public SshHostKey hostKey(String host, int port) {
        try (SshConnector ssh = new SshConnector()) {
            return ssh.hostKey(new SshTarget(host, port, "root"));
        }
    }

    @Override
    public void remember(String operation, Access access) {
        SshCredentials sshCredentials = access.privateKey()
                .<SshCredentials>map(SshCredentials.PrivateKey::new)
                .orElseGet(() -> new SshCredentials.Password(access.password().orElse("")));
        credentials.keep(operation, sshCredentials);
    }

    @Override
    public void remember(String operation, String password) {
        credentials.keep(operation, new SshCredentials.Password(password));
    }

    /** Returns the credentials of pending operations. */
    PendingSshCredentials vault() {
        return credentials;
    }

    @Override
    public Archive archive(String architecture) {
        return builder.tarball(architecture)
                .map(tarball -> new Archive(tarball.file(), tarball.sha256()))
                .orElseThrow(() -> new ProblemException(new Problem.Failed(
                        "package_missing",
                        "This master has no package for "
                                + architecture
                                + ". Make it with './dev package' and put it into the folder 'package' of the data"
                                + " directory.")));
    }

    @Override
    public ReleaseRepository releases() {
        return releases;
    }

    @Override
    public String installScript(String folderUrl) {
        return builder.installScript(folderUrl);
    }
}
