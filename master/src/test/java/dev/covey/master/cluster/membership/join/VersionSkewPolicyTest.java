package dev.covey.master.cluster.membership.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VersionSkewPolicyTest {

    @ParameterizedTest
    @CsvSource({
        "0.3.1, 0.3.9, false",
        "0.3.1, 0.4.0, false",
        "0.4.0-rc.1, 0.3.0, false",
        "0.3.1, 0.5.0, true",
        "0.5.0, 0.3.1, true",
        "1.0.0, 0.9.0, true",
        "development, 0.9.0, false",
        "0.9.0, '', false",
        "99999999999.1, 0.1.0, false"
    })
    void onlyAdjacentVersionsAreCompatible(String one, String other, boolean apart) {
        assertThat(VersionSkewPolicy.apart(one, other)).isEqualTo(apart);
    }
}
