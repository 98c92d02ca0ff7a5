package dev.covey.agent.guests.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On a real bridge. Needs root and ip. */
@Tag("integration")
final class BridgeGatewayTest {

    private static final String ADDRESS = "10.213.12.1";
    private static final HostPrograms PROGRAMS = new HostPrograms(System.getenv("PATH"));

    private final String bridge = "cvb" + ProcessHandle.current().pid();

    @BeforeEach
    void make() throws IOException {
        assumeTrue(
                PROGRAMS.tryRun("ip", "link", "add", bridge, "type", "bridge"),
                "skipped: no bridge can be made here; that needs root and ip");
        ip("addr", "add", ADDRESS + "/24", "dev", bridge);
        plug("a", "0a:00:00:00:00:50");
    }

    @AfterEach
    void delete() {
        for (String each : new String[] {bridge, bridge + "a", bridge + "b"}) {
            PROGRAMS.tryRun("ip", "link", "del", each);
        }
    }

    @Test
    void theBridgeKeepsItsMacAddressWhenAPortIsAdded() throws Exception {
        assertThat(new BridgeGateway(InetAddress.getByName(ADDRESS), PROGRAMS).pinMacAddress())
                .isTrue();

        plug("b", "0a:00:00:00:00:20");

        assertThat(NetworkInterface.getByName(bridge).getHardwareAddress()).endsWith((byte) 0x50);
    }

    @Test
    void pinningSucceedsIfTheGatewayIsNotOnThisMachine() throws Exception {
        assertThat(new BridgeGateway(InetAddress.getByName("192.0.2.1"), PROGRAMS).pinMacAddress())
                .isTrue();
    }

    private void plug(String end, String hardware) throws IOException {
        String plug = bridge + end;
        ip("link", "add", plug, "address", hardware, "type", "veth");
        ip("link", "set", plug, "master", bridge);
    }

    private static void ip(String what, String... more) throws IOException {
        PROGRAMS.output(Stream.concat(Stream.of("ip", what), Stream.of(more)).toArray(String[]::new));
    }
}
