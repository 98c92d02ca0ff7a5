package dev.covey.simulation.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoryAssertionsTest {

    private static List<String> broken(String expectation) {
        List<String> script = List.of(
                "masters n1",
                "workers w1",
                "inbound in1 on w1",
                "user anna",
                "at 5s ask R1 n1 to user delete ben",
                "at 6s expect " + expectation,
                "end 7s");
        return StoryRunner.play(script).stream()
                .filter(line -> line.startsWith("BROKEN"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes is n1 w1",
                "users is anna",
                "voters is n1",
                "node w1 state is ready",
                "inbound in1 port is 443",
                "served at w1 is anna",
                "served at n1 is nobody",
                "answer R1 is refused not_found",
                "lost is nobody"
            })
    void aTrueExpectationReportsNothing(String expectation) {
        assertThat(broken(expectation)).isEmpty();
    }

    @Test
    void aFalseExpectationBreaksTheStory() {
        assertThat(broken("node w1 state is lost"))
                .containsExactly("BROKEN: expect node w1 state is lost, but it is READY");
    }
}
