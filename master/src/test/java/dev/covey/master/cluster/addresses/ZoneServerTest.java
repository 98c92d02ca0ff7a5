package dev.covey.master.cluster.addresses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.wiring.AllProducts;
import dev.covey.model.ProblemException;
import dev.covey.model.ReportedState;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.ClientPolicy;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.net.DnsZone;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.net.FreePorts;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.FakeClock;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;

@Timeout(60)
class ZoneServerTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final String ZONE = "covey.example.org";

    private final TaskRunner tasks = new TaskRunner("zone");
    private final MemoryStore store = MemoryStore.single("m1");
    private final ResourceSeeder seed = new ResourceSeeder(store);
    private final ZoneServer server =
            new ZoneServer(store, "m1", tasks, new FakeClock(), AllProducts.DEFAULT.serviceNames());
    private int port;

    @BeforeEach
    void start() {
        port = FreePorts.block();
        node("m1", "127.0.0.1", NodeStatus.State.READY, NodeRole.MASTER);
        node("m2", "10.0.0.2", NodeStatus.State.LOST, NodeRole.MASTER);
        node("w1", "2001:db8::7", NodeStatus.State.READY, NodeRole.WORKER);
        seed.cluster("c");
        zone(Optional.of(new DnsZone(ZONE, port)));
    }

    @AfterEach
    void stop() {
        server.close();
        tasks.close();
    }

    private void node(String id, String address, NodeStatus.State state, NodeRole... roles) {
        seed.node(id, roles);
        seed.change(CoreKinds.NODE, id, spec -> spec.withLinks(List.of(new NodeLink(0, address, 0))));
        seed.status(CoreKinds.NODE, id, new NodeStatus(state, Instant.EPOCH, "", "1.0", List.of()));
    }

    private void zone(Optional<DnsZone> zone) {
        seed.change(CoreKinds.OWN_CLUSTER, "c", spec -> spec.with(StableAddress.NONE.withDnsZone(zone)));
        server.reconcile();
    }

    private Message ask(String name, int type, boolean tcp) throws IOException {
        SimpleResolver resolver = new SimpleResolver(new InetSocketAddress(LOOPBACK, port));
        resolver.setTCP(tcp);
        resolver.setTimeout(Duration.ofSeconds(20));
        Name full = Name.fromString(name + ".");
        return resolver.send(Message.newQuery(Record.newRecord(full, type, DClass.IN)));
    }

    private List<String> found(String name, int type) throws IOException {
        return ask(name, type, false).getSection(Section.ANSWER).stream()
                .map(Record::rdataToString)
                .toList();
    }

    @Test
    void theZoneResolvesTheMastersAndEachNode() throws IOException {
        assertThat(found(ZONE, org.xbill.DNS.Type.A)).containsExactly("127.0.0.1");
        assertThat(found("active." + ZONE, org.xbill.DNS.Type.A)).containsExactly("127.0.0.1");
        assertThat(found("masters." + ZONE, org.xbill.DNS.Type.A)).containsExactlyInAnyOrder("127.0.0.1", "10.0.0.2");
        assertThat(found("W1." + ZONE, org.xbill.DNS.Type.AAAA)).containsExactly("2001:db8:0:0:0:0:0:7");
        assertThat(found("w1." + ZONE, org.xbill.DNS.Type.A)).isEmpty();
        assertThat(found(ZONE, org.xbill.DNS.Type.NS)).containsExactly("masters." + ZONE + ".");
        Message none = ask("nobody." + ZONE, org.xbill.DNS.Type.A, true);
        assertThat(none.getRcode()).isEqualTo(Rcode.NXDOMAIN);
        assertThat(none.getHeader().getFlag(Flags.AA)).isTrue();
        assertThat(none.getSection(Section.AUTHORITY)).hasSize(1);
    }

    @Test
    void anElasticClusterResolvesToItsActiveLoadBalancers() throws IOException {
        node("w2", "10.0.0.5", NodeStatus.State.READY, NodeRole.WORKER);
        ElasticSpec shop = new ElasticSpec(
                new WorkerInstanceSpec(
                        "i",
                        "f",
                        true,
                        List.of(),
                        Map.of(),
                        List.of(),
                        InstanceSpec.Placement.NONE,
                        InstanceClass.REPLICA,
                        LaunchSettings.NONE),
                1,
                new ScalingPolicy(1, 1, 0.7, 0.2),
                new ElasticSpec.ListenerSpec(
                        80,
                        80,
                        ElasticSpec.ListenerSpec.Protocol.HTTP,
                        "",
                        443,
                        false,
                        0,
                        ClientPolicy.DEFAULT,
                        BackendPolicy.DEFAULT,
                        ""),
                RolloutPolicy.LAZY);
        seed.create("shop", new ElasticClusterSpec(shop));
        seed.create("b1", new LoadBalancerSpec("shop", "w1", shop.listener(), List.of(), List.of(), ""));
        seed.create("b2", new LoadBalancerSpec("shop", "w2", shop.listener(), List.of(), List.of(), ""));
        assertThat(ask("shop." + ZONE, org.xbill.DNS.Type.A, false).getRcode()).isEqualTo(Rcode.NXDOMAIN);
        RowMutation.Put serves =
                (RowMutation.Put) new ObservedBalancer("w2", ReportedState.ACTIVE, "", Map.of()).put("b2");
        seed.commit(new TransactionBuilder(store.view()).put(serves));
        assertThat(found("shop." + ZONE, org.xbill.DNS.Type.A)).containsExactly("10.0.0.5");
        assertThat(found("shop." + ZONE, org.xbill.DNS.Type.AAAA)).isEmpty();
    }

    @Test
    void queriesOutsideTheZoneAreRefused() throws IOException {
        for (String other : new String[] {"example.org", "example.com", "x" + ZONE}) {
            Message refused = ask(other, org.xbill.DNS.Type.A, false);
            assertThat(refused.getRcode()).as(other).isEqualTo(Rcode.REFUSED);
        }
        assertThat(ask(ZONE, org.xbill.DNS.Type.TXT, false).getRcode()).isEqualTo(Rcode.NOERROR);
    }

    @Test
    void malformedPacketsAreIgnoredAndFloodsAreRateLimited() throws IOException {
        SeededIdGenerator randomness = new SeededIdGenerator(7);
        byte[] good = Message.newQuery(Record.newRecord(Name.fromString(ZONE + "."), org.xbill.DNS.Type.A, DClass.IN))
                .toWire();
        int answered = 0;
        int bytes = 0;
        try (DatagramSocket client = new DatagramSocket(0, LOOPBACK)) {
            client.setSoTimeout(200);
            for (int i = 0; i < 400; i++) {
                byte[] packet = good.clone();
                for (byte each : randomness.secret(1 + i % 3)) {
                    packet[(each & 0xff) % packet.length] ^= (byte) (1 << (i % 8));
                }
                client.send(new DatagramPacket(packet, packet.length, LOOPBACK, port));
            }
            DatagramPacket answer = new DatagramPacket(new byte[4096], 4096);
            while (true) {
                answer.setLength(4096);
                client.receive(answer);
                answered++;
                bytes += answer.getLength();
            }
        } catch (SocketTimeoutException e) {
            assertThat(answered).as("in one second").isLessThanOrEqualTo(2 * ResponseRateLimiter.MOST);
            assertThat(bytes).isLessThan(answered * 200 + 1);
        }
        assertThat(ask(ZONE, org.xbill.DNS.Type.A, true).getRcode()).isEqualTo(Rcode.NOERROR);
    }

    @Test
    void aPortInUseIsRefusedAndRemovingTheZoneFreesThePort() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, LOOPBACK)) {
            ProblemException refused =
                    catchThrowableOfType(ProblemException.class, () -> server.check(taken.getLocalPort()));
            assertThat(refused.problem().code()).isEqualTo("port_in_use");
        }
        server.check(port);
        zone(Optional.empty());
        try (DatagramSocket free = new DatagramSocket(port, LOOPBACK)) {
            assertThat(free.isBound()).isTrue();
        }
    }
}
