package dev.covey.master.platform.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OperationParametersTest {
    record Example(String name, int port, boolean hasQuery, Optional<String> zone) {}

    @Test
    void aRecordIsStoredAsTextsAndReadBack() {
        Example example = new Example("", 22, true, Optional.empty());
        Map<String, String> stored = OperationParameters.write(example);
        assertThat(stored).isEqualTo(Map.of("name", "", "port", "22", "hasQuery", "true"));
        assertThat(OperationParameters.read(stored, Example.class)).isEqualTo(example);
    }
}
