package dev.covey.master.platform.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.StoredAt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OperationParametersTest {
    @StoredAt("parameters/example")
    record Example(String name, int port, boolean hasQuery, Optional<String> zone) {}

    @Test
    void aRecordIsStoredAsTextsAndReadBack() {
        Example example = new Example("", 22, true, Optional.empty());
        Map<String, String> stored = OperationParameters.write(example);
        assertThat(stored).isEqualTo(Map.of("name", "", "port", "22", "hasQuery", "true"));
        assertThat(OperationParameters.read(stored, Example.class)).isEqualTo(example);
    }

    @StoredAt("parameters/nested")
    record Nested(Example target, List<String> ids, Optional<Long> bytes, Optional<Boolean> forced) {}

    @Test
    void recordsAndListsAreStoredAsJson() {
        Example target = new Example("a", 22, false, Optional.of("b"));
        Nested nested = new Nested(target, List.of("x", "y"), Optional.of(1L << 40), Optional.of(true));
        Map<String, String> stored = OperationParameters.write(nested);
        assertThat(stored).containsEntry("ids", "[\"x\",\"y\"]").containsEntry("bytes", "1099511627776");
        assertThat(OperationParameters.read(stored, Nested.class)).isEqualTo(nested);
    }
}
