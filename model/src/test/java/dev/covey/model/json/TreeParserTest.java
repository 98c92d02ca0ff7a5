package dev.covey.model.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.ProblemException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

final class TreeParserTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " null ",
                "[0,-0,2147483648,9223372036854775808,1.0,0.10,1e3,1e999,-0.0]",
                "{'a':{'':[[],{},true,false,null]},'b':'\\u00e9\\n'}"
            })
    void aTreeEqualsTheOneThatAMapperReads(String text) {
        byte[] json = Json.utf8(text.replace('\'', '"'));

        assertThat((Object) Json.readTree(json)).isEqualTo(new JsonMapper().readTree(json));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "[1", "[1,", "{'a':", "{'a':}", "]", "{} {}", "{'a':1,'a':2}"})
    void malformedJsonIsRefused(String text) {
        assertThatThrownBy(() -> Json.readTree(Json.utf8(text.replace('\'', '"'))))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void deepNestingIsRefused() {
        malformedJsonIsRefused("[".repeat(100_000) + "]".repeat(100_000));
    }
}
