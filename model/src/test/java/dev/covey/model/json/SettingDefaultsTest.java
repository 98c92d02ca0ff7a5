package dev.covey.model.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.ClientPolicy;
import dev.covey.model.elastic.LifecyclePolicy;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.guests.ContainerPrivileges;
import dev.covey.model.vpn.ProtocolStack;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class SettingDefaultsTest {

    static Stream<Record> constants() {
        return Stream.of(
                BackendPolicy.DEFAULT,
                ClientPolicy.DEFAULT,
                LifecyclePolicy.DEFAULT,
                RolloutPolicy.LAZY,
                ContainerPrivileges.DEFAULT,
                ProtocolStack.DEFAULT);
    }

    @ParameterizedTest
    @MethodSource("constants")
    void aRowWithoutFieldsIsReadAsTheRecordsDefaultConstant(Record constant) {
        assertThat(Json.read(Json.object(), constant.getClass())).isEqualTo(constant);
    }
}
