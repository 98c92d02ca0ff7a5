package dev.covey.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.json.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

final class FieldTemplateTest {

    private static final JsonNode OBJECT = Json.readTree(Json.utf8("""
            {"exit": {"reason": "exited", "code": 0}, "none": null, "vm": false, "bytes": 1073741824, "cpu": 0.25,
             "command": ["serve", "-v"], "odd": "$1 {vm} [x]\\u001b"}
            """));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{exit.reason}[ ({exit.code})][ at {none}] | exited (0)",
                "After restart: {none}{missing.field} | ''",
                "{vm:vm/container}[, {vm:virtual/}] | container",
                "{bytes:capacity}, {cpu:percent} | 1 GiB, 25 %",
                "{command}; {command:words} | serve, -v; serve -v",
                "{odd}[ {odd}] | $1 {vm} [x]? $1 {vm} [x]?",
                "'{none} later|never' | never",
                "'{exit.reason}|never' | exited",
                "no fields | no fields"
            })
    void fieldsAreFilledInAndEmptyPartsAreLeftOut(String template, String text) {
        assertThat(FieldTemplate.fill(template, OBJECT)).isEqualTo(text);
    }
}
