package dev.covey.wire;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MastersListTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{\"signature\":\"?\"}"})
    void aDamagedListIsRefusedWithItsFileAndARemedy(String text) {
        assertThatThrownBy(() -> MastersList.parse(text)).hasMessageContainingAll("masters.json", "another node");
    }
}
