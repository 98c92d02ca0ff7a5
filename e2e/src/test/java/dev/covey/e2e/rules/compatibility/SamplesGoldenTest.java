package dev.covey.e2e.rules.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaCodeUnit;
import dev.covey.e2e.lab.ReleaseSamples;
import dev.covey.e2e.rules.CompiledClasses;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.json.Json;
import dev.covey.runtime.store.StoreRow;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every stored type has samples in {@code compatibility/development}, so a change of a format shows in a review. */
final class SamplesGoldenTest {

    @Test
    void theSamplesAreThoseOfThisBuild() throws IOException {
        List<String> records = new ArrayList<>();
        List<String> limits = new ArrayList<>();
        for (StoredType type : StoredType.ALL.values()) {
            List<String> samples = type.samples(new SampleGenerator());
            samples.forEach(sample -> records.add(type.name() + " " + sample));
            if (type.kind().isPresent()) {
                AcceptedLimit.find(type, samples).forEach(limit -> limits.add(limit.line()));
            }
        }

        assertThat(records)
                .as("samples with a field that is not set")
                .noneMatch(line -> line.matches(".*\":(null|\\[]|\\{}|\"\").*"));
        assertCurrent("records.txt", records);
        assertCurrent("limits.txt", limits);
        assertCurrent("feature-level.json", List.of(Json.text(FeatureLevel.latest())));
    }

    /** Code that decodes a row by itself has no samples, applies checks and is not isolated. */
    @Test
    void rowsAreDecodedOnlyAsStoredTypes() {
        assertThat(CompiledClasses.written()
                        .flatMap(type -> type.getCodeUnits().stream())
                        .filter(code -> uses(code, Json.class, "read.*") && uses(code, StoreRow.class, "value"))
                        .map(code -> code.getOwner().getSimpleName()))
                .as("use StoreRow.decode")
                .containsExactly("DateRewind");
    }

    private static boolean uses(JavaCodeUnit code, Class<?> owner, String methods) {
        return code.getAccessesFromSelf().stream()
                .anyMatch(use -> use.getTargetOwner().isEquivalentTo(owner)
                        && use.getName().matches(methods));
    }

    static void assertCurrent(String file, List<String> lines) throws IOException {
        if (Boolean.getBoolean("rewrite")) {
            Files.write(ReleaseSamples.DEVELOPMENT.folder().resolve(file), lines);
        }
        List<String> written = ReleaseSamples.DEVELOPMENT.text(file).lines().toList();
        assertThat(Stream.concat(
                                lines.stream().filter(line -> !written.contains(line)),
                                written.stream().filter(line -> !lines.contains(line)))
                        .limit(3))
                .as("differences from compatibility/development/%s; run ./dev docs", file)
                .isEmpty();
    }
}
