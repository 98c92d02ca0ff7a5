package dev.covey.e2e.rules.compatibility;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.covey.e2e.lab.ReleaseSamples;
import dev.covey.e2e.rules.CompiledClasses;
import dev.covey.model.FieldChecks;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** This build understands the JSON that the nodes of the last release send each other. */
final class NodeMessagesGoldenTest {
    private static final String FILE = "messages.txt";

    /** The bodies of the endpoints that are declared {@code forNodes()}, by their class names without the package. */
    private static final Pattern MESSAGES = Pattern.compile(
            "(ConfigProtocol|RelayProtocol)\\$\\w+|ParsedJoinRequest\\$JoinClusterRequest|JoinEndpoint\\$Join\\w+View|JoinReply|ReplicaPosition|RecordDevice|LinkUseRecorder\\$RecordUse|FetchRecorder\\$Fetch");

    private static final SortedMap<String, Class<?>> TYPES = new TreeMap<>(CompiledClasses.written()
            .filter(type -> type.isRecord() && MESSAGES.matcher(name(type)).matches())
            .collect(Collectors.toMap(NodeMessagesGoldenTest::name, JavaClass::reflect)));

    private static String name(JavaClass type) {
        return type.getName().substring(type.getPackageName().length() + 1);
    }

    @Test
    void theSamplesAreThoseOfThisBuild() throws IOException {
        List<String> lines = new ArrayList<>();
        TYPES.forEach((name, type) -> {
            SampleGenerator generator = new SampleGenerator();
            do {
                lines.add(name + " " + Json.text(generator.next(type)));
            } while (generator.hasUnusedChoices());
        });
        SamplesGoldenTest.assertCurrent(FILE, lines);
    }

    @Test
    void everyValueOfTheLastReleaseIsStillUnderstood() throws IOException {
        AnnouncedChanges.assertAll(ReleaseSamples.previous()
                .text(FILE)
                .lines()
                .map(line -> line.split(" ", 2))
                .flatMap(parts -> losses(parts[0], Json.readTree(Json.utf8(parts[1])))));
    }

    private static Stream<String> losses(String name, JsonNode sample) {
        Class<?> type = TYPES.get(name);
        if (type == null) {
            return Stream.of("Nothing reads the message %s.".formatted(name));
        }
        JsonNode understood = assertDoesNotThrow(
                () -> Json.readTree(Json.bytes(FieldChecks.tolerating(_ -> true, () -> Json.read(sample, type)))),
                name + " is refused");
        return StoredType.values(sample).entrySet().stream()
                .filter(value ->
                        value.getValue().isValueNode() && !value.getValue().equals(understood.at(value.getKey())))
                .map(value -> "The message %s loses the value of %s.".formatted(name, value.getKey()));
    }
}
