package dev.covey.e2e.bench;

import dev.covey.model.json.Json;
import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** One server each of Nomad, of kube-apiserver with etcd and of {@link FloorProgram}, on loopback, with TLS. */
final class PeerServers implements AutoCloseable {

    static final String HOW_TO_INSTALL = "To compare with Nomad and Kubernetes, run 'micromamba create -p DIR"
            + " -c conda-forge nomad=1.11 kubernetes-server=1.34 kubernetes-client=1.34 etcd' and set COVEY_PEERS=DIR/bin.";

    private static final Path PROGRAMS = Path.of(System.getenv().getOrDefault("COVEY_PEERS", "/usr/local/bin"));
    private static final String CLASSES = System.getProperty("covey.bench.classes", "");
    private static final String KUBERNETES_TOKEN = "secret";

    private final Path directory;
    private final Path certificate;
    private final int base = BenchInstallation.freeBase();
    private final List<Process> processes = new ArrayList<>();

    PeerServers(Path directory) {
        this.directory = directory;
        certificate = directory.resolve("cert.pem");
        openssl("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=peer"
                + " -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem");
    }

    static boolean areInstalled() {
        return Stream.of("nomad", "kube-apiserver", "kubectl", "etcd")
                .allMatch(name -> Files.isExecutable(PROGRAMS.resolve(name)));
    }

    PeersBench.Product nomad() throws IOException {
        Process server = nomadAgent(base, "server {\n enabled = true\n bootstrap_expect = 1\n}\n");
        HttpLoad anonymous = load(base, "");
        String answer = Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> anonymous.send("POST", "/v1/acl/bootstrap", ""), text -> !text.isEmpty());
        HttpLoad api =
                load(base, Json.readTree(Json.utf8(answer)).path("SecretID").asString());
        // Cloud metadata services are not asked, because they are not on loopback.
        Process client = nomadAgent(base + 3, """
                client {
                  enabled = true
                  servers = ["127.0.0.1:%d"]
                  network_interface = "lo"
                  cpu_total_compute = 4000
                  options = { "fingerprint.denylist" = "env_aws,env_gce,env_azure,env_digitalocean" }
                }
                """.formatted(base + 1));
        return new PeersBench.Product(
                "nomad",
                List.of(server.toHandle()),
                List.of(client.toHandle()),
                command("nomad node status -address=%s -ca-cert=%s -token=%s", api.server(), certificate, api.token()),
                (clients, time) -> api.rate(clients, time, "PUT", "/v1/var/NAME", "{\"Items\":{\"note\":\"paid\"}}"));
    }

    private Process nomadAgent(int port, String role) throws IOException {
        String settings = """
                data_dir = "%1$s/nomad-%2$d"
                name = "agent-%2$d"
                bind_addr = "127.0.0.1"
                disable_update_check = true
                advertise {
                  http = "127.0.0.1"
                  rpc = "127.0.0.1"
                  serf = "127.0.0.1"
                }
                ports {
                  http = %2$d
                  rpc = %3$d
                  serf = %4$d
                }
                tls {
                  http = true
                  ca_file = "%1$s/cert.pem"
                  cert_file = "%1$s/cert.pem"
                  key_file = "%1$s/key.pem"
                }
                consul {
                  auto_advertise = false
                  server_auto_join = false
                  client_auto_join = false
                }
                acl { enabled = true }
                limits { http_max_conns_per_client = 0 }
                """.formatted(directory, port, port + 1, port + 2) + role;
        return start(command("nomad agent -config=%s", Files.writeString(directory.resolve(port + ".hcl"), settings)));
    }

    PeersBench.Product kubernetes() throws IOException {
        openssl("genrsa -out accounts.pem 2048");
        Files.writeString(directory.resolve("tokens"), KUBERNETES_TOKEN + ",bench,1,system:masters\n");
        Process etcd = etcd(base + 10);
        Process server = start(command(
                "kube-apiserver --etcd-servers=http://127.0.0.1:%d --secure-port=%d --bind-address=127.0.0.1 --advertise-address=192.0.2.1"
                        + " --endpoint-reconciler-type=none --tls-cert-file=cert.pem --tls-private-key-file=key.pem"
                        + " --token-auth-file=tokens --authorization-mode=RBAC --service-account-issuer=bench"
                        + " --service-account-key-file=accounts.pem --service-account-signing-key-file=accounts.pem"
                        + " --service-cluster-ip-range=10.96.0.0/16",
                base + 10, base + 12));
        HttpLoad api = load(base + 12, KUBERNETES_TOKEN);
        String namespace = "/api/v1/namespaces/default";
        eventually(() -> api.send("GET", namespace, ""));
        String secret = "{\"metadata\":{\"name\":\"NAME\"},\"stringData\":{\"note\":\"paid\"}}";
        return new PeersBench.Product(
                "kubernetes",
                List.of(server.toHandle(), etcd.toHandle()),
                List.of(),
                command(
                        "kubectl get namespaces --server=%s --certificate-authority=%s --token=%s --cache-dir=%s",
                        api.server(), certificate, api.token(), directory.resolve("kubectl")),
                (clients, time) -> api.rate(clients, time, "POST", namespace + "/secrets", secret));
    }

    /** Runs {@link FloorProgram} through the launcher of an installation, with class caches of its own. */
    PeersBench.Product floor(Path installation) throws IOException {
        openssl("pkcs12 -export -in cert.pem -inkey key.pem -out keys.p12 -passout pass:"
                + FloorProgram.KEY_STORE_PASSWORD);
        shell("cp -a '%s' floor && rm -r floor/cache".formatted(installation));
        shell("""
                jar=$PWD/floor/lib/covey.jar && cd '%s' &&
                '%s/bin/jar' --update --file "$jar" --main-class %s $(find . -name 'FloorProgram*.class')
                """.formatted(CLASSES, System.getProperty("java.home"), FloorProgram.class.getName()));
        int port = base + 14;
        Process etcd = etcd(port + 2);
        List<Process> training = startFloor(port, "COVEY_TRAIN=1");
        shell("COVEY_TRAIN=1 floor/bin/covey nodes 0");
        training.reversed().forEach(process -> {
            process.destroy();
            process.onExit().join();
        });
        shell("for part in cli server worker; do mv floor/cache/$part.aot.new floor/cache/$part.aot || exit; done");
        List<Process> nodes = startFloor(port, "COVEY_TRAIN=");
        HttpLoad api = load(port, "");
        return new PeersBench.Product(
                PeersBench.FLOOR,
                List.of(nodes.getFirst().toHandle(), etcd.toHandle()),
                List.of(nodes.getLast().toHandle()),
                List.of(directory.resolve("floor/bin/covey").toString(), "nodes", "0"),
                (clients, time) -> api.rate(clients, time, "POST", "/", PeersBench.USER));
    }

    /** Returns the master and the worker once they are connected. */
    private List<Process> startFloor(int port, String variable) throws IOException {
        Process master = start(List.of("env", variable, "floor/bin/covey", "create", Integer.toString(port)));
        HttpLoad api = load(port, "");
        eventually(() -> api.send("POST", "/", PeersBench.USER));
        Process worker = start(List.of("env", variable, "floor/bin/covey", "join", Integer.toString(port)));
        // Four segments with data are more than the handshakes.
        eventually(() -> shell("ss -Hti dport = :%d | grep -E 'data_segs_in:([4-9]|[0-9]{2})'".formatted(port + 1)));
        return List.of(master, worker);
    }

    /** Starts etcd for clients on a port; it takes the next one as well. */
    private Process etcd(int port) throws IOException {
        return start(command(
                "etcd --data-dir=etcd-%1$d --listen-client-urls=%2$s --advertise-client-urls=%2$s"
                        + " --listen-peer-urls=http://127.0.0.1:%3$d",
                port, "http://127.0.0.1:" + port, port + 1));
    }

    private static void eventually(ThrowingRunnable attempt) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(attempt);
    }

    private HttpLoad load(int port, String token) throws IOException {
        return HttpLoad.to("https://127.0.0.1:" + port, certificate, token);
    }

    /** Fills in each word of a command line by itself, so that values may have spaces. */
    private static List<String> command(String format, Object... values) {
        List<String> words = new ArrayList<>(
                List.of(format.replace(' ', '\n').formatted(values).split("\n")));
        words.set(0, PROGRAMS.resolve(words.getFirst()).toString());
        return words;
    }

    private void openssl(String arguments) {
        shell("openssl " + arguments);
    }

    private void shell(String script) {
        List<String> command = List.of("env", "-C", directory.toString(), "sh", "-c", script);
        ShellRunner.run(Duration.ofMinutes(1), command).orThrow(command);
    }

    private Process start(List<String> command) throws IOException {
        processes.add(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start());
        return processes.getLast();
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
