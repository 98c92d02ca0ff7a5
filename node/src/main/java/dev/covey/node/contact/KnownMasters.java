package dev.covey.node.contact;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.net.HostPort;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.tls.HttpsTrustManager;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.wire.MastersList;
import dev.covey.wire.v1.Master;
import dev.covey.wire.v1.Masters;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/** Reads this node's stored list of masters and calls them over HTTPS with its certificate. Blocks; not thread-safe. */
public final class KnownMasters {

    private static final int LARGEST_LIST = 1 << 20;
    private static final int LARGEST_ANSWER = 1 << 20;
    private static final Duration CONNECT = Duration.ofSeconds(20);
    private static final Duration ANSWER = Duration.ofSeconds(20);

    private final DataDirectory directory;
    private final InstantSource clock;

    /** The masters that a node knows. */
    public KnownMasters(DataDirectory directory, InstantSource clock) {
        this.directory = directory;
        this.clock = clock;
    }

    /**
     * A master in the list.
     *
     * @param https its API endpoint
     * @param agents its agent endpoints, best network link first
     */
    public record Known(String id, HostPort https, List<HostPort> agents) {}

    /**
     * Returns all masters at the addresses that this machine reaches them at, starting with the last known active one.
     */
    public List<Known> all() {
        ChosenAddresses chosen = new ChosenAddresses(directory);
        return SecretFile.readText(directory.masters(), LARGEST_LIST)
                .map(MastersList::parse)
                .map(list -> list.getMastersList().stream())
                .stream()
                .flatMap(masters -> masters)
                .sorted(Comparator.comparing(master -> !master.getActive()))
                .map(master -> known(master, chosen))
                .toList();
    }

    private static Known known(Master master, ChosenAddresses chosen) {
        UnaryOperator<HostPort> route =
                at -> new HostPort(chosen.host(master.getId(), MastersList.link(master, at.host())), at.port());
        int https = NodePorts.at(NodePorts.DEFAULT_BASE).https();
        return new Known(
                master.getId(),
                route.apply(HostPort.parse("https", master.getHttps(), https)),
                MastersList.addresses(master).stream().map(route).toList());
    }

    /**
     * Points all stored masters at one new address. The server there must still authenticate as one of them, and its
     * list then replaces this one.
     *
     * @param agents the agent endpoint
     */
    public void moved(HostPort agents) {
        String text =
                SecretFile.readText(directory.masters(), LARGEST_LIST).orElseThrow(() -> missing(directory.masters()));
        Masters list = MastersList.parse(text);
        Masters.Builder moved = Masters.newBuilder();
        for (Master master : list.getMastersList()) {
            moved.addMasters(master.toBuilder()
                    .clearAddresses()
                    .addAddresses(agents.toString())
                    .build());
        }
        SecretFile.write(directory.masters(), MastersList.text(moved.build()));
    }

    /** Returns the error for a node that has lost its list of masters. */
    public static ProblemException missing(Path file) {
        return new ProblemException(new Problem.Failed(
                "masters_missing", "%s is missing. Copy it from another node of the cluster.".formatted(file)));
    }

    /** Loads this node's key and certificates from disk. */
    public NodeIdentity identity() {
        return new IdentityDirectory(directory.pki())
                .load()
                .orElseThrow(() -> new ProblemException(new Problem.Failed(
                        "identity_missing",
                        "The node's key and certificate are missing from %s.".formatted(directory.pki())
                                + " Restore the directory, or join this machine again.")));
    }

    /** Sends a request without a body to one master, under this node's certificate. */
    public HttpResponse<byte[]> send(Known master, String method, String path) throws IOException {
        try (NodeHttpsClient client = client()) {
            var request =
                    NodeHttpsClient.request(master.https(), path).method(method, HttpRequest.BodyPublishers.noBody());
            return client.send(request, NodeHttpsClient.atMost(LARGEST_ANSWER), ANSWER);
        }
    }

    /** Creates a client that presents this node's certificate. */
    NodeHttpsClient client() {
        NodeIdentity identity = identity();
        var trust = HttpsTrustManager.ofServers(identity::authorities, clock);
        var keys = new ReloadingKeyManager(new ReloadableCredentials(identity.credentials()));
        return new NodeHttpsClient(
                TlsContexts.context(keys, trust), ServerNames.ofCluster(identity.authorities()), CONNECT, null);
    }
}
