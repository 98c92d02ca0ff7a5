package dev.covey.model.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.ProblemException;
import dev.covey.model.net.CidrBlock;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PrivateSubnetTest {

    @Test
    void usableAddressesLieBetweenTheGatewayAndTheBroadcastAddress() {
        PrivateSubnet small = PrivateSubnet.parse("10.200.3.16/28");
        assertThat(small.gateway()).isEqualTo("10.200.3.17");
        assertThat(small.capacity()).isEqualTo(13);
        assertThat(small.address(0)).isEqualTo("10.200.3.18");
        assertThat(small.address(12)).isEqualTo("10.200.3.30");
        assertThat(small).hasToString("10.200.3.16/28");
        assertThat(PrivateSubnet.parse("192.168.0.0/16").address(65_532)).isEqualTo("192.168.255.254");
    }

    @Test
    void rangesThatShareAnAddressOverlap() {
        CidrBlock wide = PrivateSubnet.parse("10.200.0.0/16").block();
        assertThat(wide.overlaps(CidrBlock.parse("10.200.7.0/24"))).isTrue();
        assertThat(CidrBlock.parse("10.200.7.0/24").overlaps(wide)).isTrue();
        assertThat(wide.overlaps(CidrBlock.parse("10.201.0.0/16"))).isFalse();
    }

    @Test
    void onlyPrivateRangesOfASupportedSizeAreAccepted() {
        for (String bad : List.of(
                "8.8.0.0/16", "10.0.0.0/8", "10.0.0.0/30", "10.0.0.1/24", "10.0.300.0/24", "10.0.0.0", "::1/24")) {
            assertThatThrownBy(() -> PrivateSubnet.parse(bad)).as(bad).isInstanceOf(ProblemException.class);
        }
    }
}
