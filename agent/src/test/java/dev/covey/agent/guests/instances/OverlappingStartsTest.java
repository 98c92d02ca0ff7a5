package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.covey.runtime.task.TaskRunner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class OverlappingStartsTest {

    @Test
    void callsOverlapAndTheRestOfTheStepsDoesNot() {
        try (TaskRunner tasks = new TaskRunner("test")) {
            OverlappingStarts starts = new OverlappingStarts(tasks);
            Phaser fourCalls = new Phaser(4);
            int[] unguarded = {0};
            Runnable step = () -> {
                assertThatCode(() -> starts.whileOthersGoOn(fourCalls::arriveAndAwaitAdvance))
                        .doesNotThrowAnyException();
                int before = unguarded[0];
                LockSupport.parkNanos(1);
                unguarded[0] = before + 1;
            };

            starts.runAll(Collections.nCopies(400, step));

            assertThat(unguarded[0]).isEqualTo(400);
        }
    }

    @Test
    void allStepsRunWithoutAnyHelper() {
        List<Integer> done = new ArrayList<>();

        new OverlappingStarts(_ -> {}).runAll(List.of(() -> done.add(1), () -> done.add(2)));

        assertThat(done).containsExactly(1, 2);
    }
}
