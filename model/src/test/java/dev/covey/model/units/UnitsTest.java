package dev.covey.model.units;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * A text in {@code units.json} gives its number, or an error with its words. The console's tests read that file too.
 */
final class UnitsTest {

    private static Stream<Arguments> cases() throws IOException {
        try (InputStream in = Objects.requireNonNull(UnitsTest.class.getResourceAsStream("/units.json"))) {
            return Json.readTree(in.readAllBytes())
                    .propertyStream()
                    .flatMap(group -> group.getValue()
                            .propertyStream()
                            .map(each -> Arguments.of(group.getKey(), each.getKey(), each.getValue())));
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theSharedCasesHold(String group, String text, JsonNode expected) {
        LongSupplier read = () -> group.equals("seconds")
                ? DurationText.parse(text, Duration.ofSeconds(1))
                : ByteSizes.parse(text, ByteSizes.Measure.valueOf(group.toUpperCase(Locale.ROOT)));
        if (group.equals("decimal") || group.equals("binary")) {
            long bytes = Long.parseLong(text);
            assertThat(group.equals("decimal") ? ByteSizes.decimal(bytes) : ByteSizes.binary(bytes))
                    .hasToString(expected.asString());
        } else if (expected.isNumber()) {
            assertThat(read.getAsLong()).isEqualTo(expected.asLong());
        } else {
            assertThatThrownBy(read::getAsLong)
                    .isInstanceOf(UnreadableValueException.class)
                    .hasMessageContaining(expected.asString());
        }
    }

    @Test
    void aFieldsNameSaysWhatItMeasuresAndDockerCountsInPowersOfTwo() {
        assertThat(ByteSizes.parseField("dataLimitBytes", "5G")).isEqualTo(5_000_000_000L);
        assertThat(ByteSizes.parseField("dataLimitBytes", "5000")).isEqualTo(5000);
        assertThat(ByteSizes.parseField("bytes", "5G")).isEqualTo(5L << 30);
        assertThatThrownBy(() -> ByteSizes.parseField("memoryBytes", "512"))
                .hasMessage("needs a unit, such as 512M or 512G.");
        assertThat(ByteSizes.parse("1gb", ByteSizes.Measure.FOREIGN)).isEqualTo(1L << 30);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2031-01-31                | 2031-01-31T00:00:00Z
            2031/1/31 9:05            | 2031-01-31T09:05:00Z
            31.01.2031                | 2031-01-31T00:00:00Z
            2031-01-31 12:00:00.5 UTC | 2031-01-31T12:00:00.500Z
            2031-01-31T12:00:00+03:00 | 2031-01-31T09:00:00Z
            """)
    void aDateIsReadInItsUsualForms(String text, Instant expected) {
        assertThat(DateText.parse(text)).isEqualTo(expected);
    }

    @Test
    void whatIsAmbiguousOrDamagedNamesTheCause() {
        assertThatThrownBy(() -> DateText.parse("01/02/2031")).hasMessageContaining("the day or the month first");
        assertThatThrownBy(() -> DateText.parse("2031-02-30")).hasMessageContaining("exists");
        assertThatThrownBy(() -> NumberText.integer("1.23457E+11")).hasMessageContaining("lost its last digits");
        assertThat(NumberText.integer("2.0")).isEqualTo(2);
    }
}
