package dev.covey.agent.cluster.firewall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.wire.v1.FirewallAction;
import dev.covey.wire.v1.FirewallAddressSet;
import dev.covey.wire.v1.FirewallChain;
import dev.covey.wire.v1.FirewallRule;
import dev.covey.wire.v1.FirewallRuleset;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads rules that drop everything into a network namespace whose connections nothing has tracked so far. */
@Tag("integration")
final class OpenConnectionsTest {

    /** The peer 10.9.0.2 is a node, and 10.9.0.3 is not. Each line names what still gets through. */
    private static final String SCRIPT = """
            set -e
            mount -t tmpfs none /run
            ip netns add peer
            ip link add eth0 type veth peer name eth0 netns peer
            ip addr add 10.9.0.1/24 dev eth0
            ip link set eth0 up
            for n in 2 3; do ip -n peer addr add 10.9.0.$n/24 dev eth0; done
            ip -n peer link set eth0 up
            mkfifo /run/speak
            ip netns exec peer socat TCP-LISTEN:7,fork PIPE &
            ip netns exec peer socat -U TCP-LISTEN:8 PIPE:/run/speak &
            until exec 3<>/dev/tcp/10.9.0.3/7; do sleep 0.1; done 2>/dev/null
            until exec 4<>/dev/tcp/10.9.0.2/8; do sleep 0.1; done 2>/dev/null
            nft -f "$1"
            echo 'this node speaks first' >&3
            echo 'another node speaks first' >/run/speak
            timeout 10 head -1 <&3 || true
            timeout 10 head -1 <&4 || true
            timeout 1 bash -c ': </dev/tcp/10.9.0.2/7 && echo new outgoing' || true
            socat TCP-LISTEN:7,fork PIPE &
            until ss -Hltn | grep -q :7; do sleep 0.1; done
            ip netns exec peer timeout 1 bash -c ': </dev/tcp/10.9.0.1/7 && echo new incoming' || true
            """;

    @Test
    void openConnectionsSurviveTheFirstRules(@TempDir Path place) throws Exception {
        assumeTrue(
                run("unshare -n nft list tables && socat -V && echo usable").endsWith("usable\n"),
                "needs root, nft and socat");
        var rules = FirewallRuleset.newBuilder()
                .addSets(FirewallAddressSet.newBuilder().setName("+nodes").addNetworks("10.9.0.2/32"));
        for (FirewallChain chain : List.of(FirewallChain.NODE_IN, FirewallChain.NODE_OUT)) {
            rules.addRules(FirewallRule.newBuilder().setId("1").setChain(chain).setAction(FirewallAction.DROP));
        }
        Path nft = Files.writeString(
                place.resolve("nft"), new NftablesScript("inet t", 1, Map.of()).render(rules.build()));
        Path script = Files.writeString(place.resolve("script"), SCRIPT);

        assertThat(run("timeout -s KILL 120 unshare -nmp --kill-child bash %s %s".formatted(script, nft))
                        .lines())
                .containsExactly("this node speaks first", "another node speaks first");
    }

    private static String run(String command) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", command)
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
