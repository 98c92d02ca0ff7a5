package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VolumeMountsTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            sparse=0|1;                           ''
            sparse=0|1,nrext64=0|1;               -i nrext64=0
            nrext64=0|1,exchange=0|1 parent=0|1;  -i nrext64=0 -i exchange=0 -n parent=0
            """)
    void eachNewFeatureThatTheProgramKnowsIsTurnedOff(String usage, String options) {
        assertThat(String.join(" ", VolumeMounts.portableOptions(usage))).isEqualTo(options);
    }
}
