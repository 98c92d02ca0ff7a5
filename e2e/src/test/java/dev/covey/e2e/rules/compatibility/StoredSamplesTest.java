package dev.covey.e2e.rules.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.covey.e2e.lab.ReleaseSamples;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.SinceLevel;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** This build reads what every release has stored, and stores nothing that the last one cannot handle. */
final class StoredSamplesTest {

    static Stream<ReleaseSamples> allSamples() {
        return Stream.concat(ReleaseSamples.released().stream(), Stream.of(ReleaseSamples.DEVELOPMENT));
    }

    @ParameterizedTest
    @MethodSource("allSamples")
    void everyStoredValueIsStillUnderstood(ReleaseSamples release) throws IOException {
        AnnouncedChanges.assertAll(release.records().entrySet().stream()
                .flatMap(type -> type.getValue().stream().flatMap(sample -> losses(type.getKey(), sample))));
    }

    private static Stream<String> losses(String name, String sample) {
        StoredType type = StoredType.ALL.get(name);
        if (type == null) {
            return Stream.of("Nothing reads %s.".formatted(name));
        }
        // No line in the changelog can excuse this.
        JsonNode understood = assertDoesNotThrow(() -> type.understood(sample), name + " is unreadable");
        return StoredType.values(Json.readTree(Json.utf8(sample))).entrySet().stream()
                .filter(value ->
                        value.getValue().isValueNode() && !value.getValue().equals(understood.at(value.getKey())))
                .map(value -> "%s loses the value of %s.".formatted(name, value.getKey()));
    }

    @Test
    void noCheckRefusesWhatTheLastReleaseAccepted() throws IOException {
        ReleaseSamples release = ReleaseSamples.previous();
        Map<String, List<String>> records = release.records();

        AnnouncedChanges.assertAll(release.text("limits.txt")
                .lines()
                .map(AcceptedLimit::parse)
                .flatMap(limit -> newRefusals(limit, records)));
    }

    private static Stream<String> newRefusals(AcceptedLimit limit, Map<String, List<String>> records) {
        return Optional.ofNullable(StoredType.ALL.get(limit.type())).stream()
                .flatMap(type -> limit
                        .retry(type, records.getOrDefault(limit.type(), List.of()))
                        .map(AcceptedLimit::refused)
                        .orElse(List.of(limit.pointer()))
                        .stream())
                .filter(field -> !limit.refused().contains(field))
                .map(field -> "%s checks '%s' more strictly than %s."
                        .formatted(
                                limit.type(), field, ReleaseSamples.previous().version()));
    }

    @Test
    void whatTheLastReleaseCannotHandleHasAFeatureLevel() throws IOException {
        Map<String, List<String>> records = ReleaseSamples.previous().records();

        AnnouncedChanges.assertAll(StoredType.ALL.values().stream()
                .flatMap(type -> unprotected(type, records.getOrDefault(type.name(), List.of()))
                        .map(what -> "%s has the new %s, without a new @SinceLevel.".formatted(type.name(), what))));
    }

    /** An older release would ignore a new setting, and could not read a new constant. Other fields do it no harm. */
    private static Stream<String> unprotected(StoredType type, List<String> released) {
        int level = releasedLevel().number();
        if (released.isEmpty()) {
            SinceLevel since = type.type().getAnnotation(SinceLevel.class);
            return type
                    .kind()
                    .filter(_ -> since == null || since.value() <= level)
                    .map(kind -> "kind " + kind)
                    .stream();
        }
        SampleGenerator generator = new SampleGenerator();
        List<String> current = type.samples(generator);
        assertThat(generator.levels.values())
                .as("the levels in " + type.name())
                .allMatch(each -> each <= FeatureLevel.latest().number());
        Set<String> pointers = values(released).map(Map.Entry::getKey).collect(Collectors.toSet());
        Set<JsonNode> known = values(released).map(Map.Entry::getValue).collect(Collectors.toSet());
        Stream<String> constants = values(current)
                .filter(value -> pointers.contains(value.getKey()) && !known.contains(value.getValue()))
                .map(value -> value.getValue().asString(""))
                .filter(generator.closedConstants::contains);
        Stream<String> settings = values(current)
                .map(Map.Entry::getKey)
                .filter(pointer -> type.kind().isPresent()
                        && !pointers.contains(pointer)
                        && pointers.contains(pointer.replaceFirst("/[^/]*$", "")))
                .map(pointer -> pointer.substring(pointer.lastIndexOf('/') + 1));
        return Stream.concat(constants, settings)
                .filter(name -> generator.levels.getOrDefault(name, 0) <= level)
                .map(name -> "'" + name + "'");
    }

    private static Stream<Map.Entry<String, JsonNode>> values(List<String> samples) {
        return samples.stream()
                .flatMap(sample -> StoredType.values(Json.readTree(Json.utf8(sample))).entrySet().stream());
    }

    @Test
    void aNewMinorVersionOfEtcdComesWithANewFeatureLevel() {
        FeatureLevel released = releasedLevel();
        FeatureLevel latest = FeatureLevel.latest();

        assertThat(AnnouncedChanges.ROOT.resolve("go/etcd/go.mod"))
                .content()
                .as("etcd must have the version of the latest feature level")
                .contains("go.etcd.io/etcd/server/v3 v%s.".formatted(latest.etcdVersion()));
        assertThat(latest.equals(released) || latest.number() > released.number())
                .as("a released level never changes")
                .isTrue();
        assertThat(etcdMinor(latest) - etcdMinor(released))
                .as("etcd can act only as its previous minor version")
                .isBetween(0, 1);
    }

    private static int etcdMinor(FeatureLevel level) {
        return ReleaseVersion.parse(level.etcdVersion() + ".0").orElseThrow().minor();
    }

    private static FeatureLevel releasedLevel() {
        return StoredJson.read(Json.utf8(ReleaseSamples.previous().text("feature-level.json")), FeatureLevel.class);
    }
}
