package dev.covey.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Projects of several files, and files that try to exhaust the reader. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ComposeLoaderTest {
    private final MemoryProject project = new MemoryProject();

    @Test
    void includedExtendedAndOverridingFilesMakeOneProject() {
        var definition = project.with(
                        "db/compose.yaml", "services: {db: {image: 'postgres:$TAG', volumes: ['./data:/data']}}")
                .with("db/.env", "TAG=17")
                .with(
                        "base.yaml",
                        "services: {app: {image: app, user: anna, ports: ['81:80'], environment: [A=1, B=1]}}")
                .with("local.yaml", "services: {web: {ports: !reset [], environment: {A: !reset null, B: 2}}}")
                .accepted(
                        "{include: [db/compose.yaml], services: {web: {extends: {file: base.yaml, service: app}}}}",
                        "local.yaml")
                .definition();

        var web = definition.service("web").orElseThrow().settings();
        assertThat(web.propertyNames()).contains("runAs").doesNotContain("port");
        assertThat(web.path("environment")).hasToString("{\"B\":\"2\"}");
        assertThat(definition.service("db").orElseThrow().image()).isEqualTo("docker.io/postgres:17");
        assertThat(definition.volumes().getFirst().key()).isEqualTo("./db/data");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{include: [compose.yaml], services: {a: {image: a}}}",
                "{include: [other.yaml], services: {a: {image: a}}}",
                "services: {a: {extends: a}}",
                "services: {a: {extends: b}, b: {extends: a}}",
                "services: {a: {extends: {file: other.yaml, service: b}}}"
            })
    void aCycleIsRefused(String yaml) {
        project.with(
                "other.yaml", "{include: [compose.yaml], services: {b: {extends: {file: compose.yaml, service: a}}}}");

        assertThat(project.translate(yaml).errors()).anyMatch(error -> error.contains("leads back to itself"));
    }

    @Test
    void includesThatMultiplyAreRefused() {
        String yaml = "{include: [%s], services: {a: {image: a}}}".formatted("compose.yaml, ".repeat(20));

        assertThat(project.translate(yaml).errors()).isNotEmpty();
    }

    @Test
    void aliasesThatMultiplyAreRefused() {
        String levels = IntStream.range(0, 9)
                .mapToObj(level -> "x-%1$d: &a%1$d [%2$s]\n"
                        .formatted(level + 1, "*a%d, ".formatted(level).repeat(9)))
                .collect(Collectors.joining());

        assertThat(project.translate("x-0: &a0 a\n" + levels).errors())
                .singleElement()
                .asString()
                .contains("too many values");
    }

    @Test
    void mergeKeysThatMultiplyAreHarmless() {
        String levels = IntStream.range(0, 40)
                .mapToObj(level -> "x-%1$d: &a%1$d {<<: [%2$s]}\n"
                        .formatted(level + 1, "*a%d, ".formatted(level).repeat(9)))
                .collect(Collectors.joining());

        assertThat(project.translate("x-0: &a0 {a: b}\n" + levels).errors()).isNotEmpty();
    }

    @Test
    void servicesThatMultiplyALargeOneAreRefused() {
        String base = "  base: {image: a, cap_add: [%s]}\n".formatted("a, ".repeat(3000));
        String extending = IntStream.range(0, 50)
                .mapToObj("  s%d: {extends: base, cap_add: [b]}\n"::formatted)
                .collect(Collectors.joining());

        assertThat(project.translate("services:\n" + base + extending).errors())
                .anyMatch(error -> error.contains("too many values"));
    }

    @Test
    void variablesThatMultiplyAreRefused() {
        String doubling = IntStream.range(0, 40)
                .mapToObj(level -> "V%d=$V%2$d$V%2$d\n".formatted(level + 1, level))
                .collect(Collectors.joining());

        assertThat(project.with(".env", "V0=a\n" + doubling)
                        .translate("services: {a: {image: a}}")
                        .errors())
                .singleElement()
                .asString()
                .contains("too long");
    }

    @Test
    void manyCopiesOfALongVariableAreRefused() {
        String copies = IntStream.range(0, 3000).mapToObj("V%d=$A\n"::formatted).collect(Collectors.joining());
        String named = "services: {a: {image: a, x-covey: {command: [%s]}}}".formatted("{fromEnv: A}, ".repeat(1000));
        String variable = "A=" + "a".repeat(30_000) + "\n";

        assertThat(project.with(".env", variable).translate(named).errors()).isNotEmpty();
        assertThat(project.with(".env", variable + copies)
                        .translate("services: {a: {image: a}}")
                        .errors())
                .isNotEmpty();
    }

    @Test
    void aFileOfVariablesThatIsReadVeryOftenIsRefused() {
        String variables = IntStream.range(0, 4).mapToObj("V%d=$A\n"::formatted).collect(Collectors.joining());
        project.with(".env", "A=" + "a".repeat(60_000)).with("many", variables);

        assertThat(project.translate("services: {a: {image: a, env_file: [%s]}}".formatted("many, ".repeat(100)))
                        .errors())
                .isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "# nothing",
                "a",
                "services: {a: {image: \"hush}}",
                "services: &s {<<: *s}",
                "x: &s {a: {<<: [*s]}}",
                "services: {<<: a}",
                "services: {a: {image: a, env_file: \"a\\0\"}}",
                "services: {a: {image: a, ports: ['99999:0-99999']}}"
            })
    void aBrokenFileIsReportedWithoutItsValues(String yaml) {
        assertThat(project.translate(yaml).errors()).isNotEmpty().noneMatch(error -> error.contains("hush"));
    }

    @Test
    void deepNestingIsRefused() {
        assertThat(project.translate("[".repeat(100_000)).errors())
                .singleElement()
                .asString()
                .contains("nesting");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{include: [/etc/passwd], services: {a: {image: a}}}",
                "services: {a: {image: a, env_file: /etc/passwd}}",
                "services: {a: {image: a, x-covey: {userData: {fromFile: /etc/passwd}}}}",
                "services: {a: {image: a, x-covey: {userData: {fromEnv: PATH}}}}",
                "{services: {a: {image: a, secrets: [s]}}, secrets: {s: {file: /etc/passwd}}}"
            })
    void aPastedProjectReadsNothingOfTheMachine(String yaml) {
        assertThat(new PastedProject(yaml, "", Map.of()).translate("shop").errors())
                .isNotEmpty();
    }
}
