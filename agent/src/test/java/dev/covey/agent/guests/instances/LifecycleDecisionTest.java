package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.guests.instances.LifecycleDecision.Fact;
import dev.covey.agent.guests.instances.LifecycleDecision.Found;
import dev.covey.agent.guests.instances.RunRecords.LastRun;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LifecycleDecisionTest {

    private static Set<Fact> facts(String names) {
        return Stream.of(names.split(" "))
                .filter(name -> !name.equals("-"))
                .map(Fact::valueOf)
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # state  | found   | last run        | facts                             | action
            UNKNOWN  | ABSENT  | ENDED           | -                                 | BRING_UP
            UNKNOWN  | RUNNING | IN_THIS_BOOT    | -                                 | SUPERVISE
            UNKNOWN  | STOPPED | IN_THIS_BOOT    | -                                 | RECORD_EXIT
            UNKNOWN  | STOPPED | IN_THIS_BOOT    | LEASE_LAPSED                      | RECORD_LEASE_EXPIRY
            UNKNOWN  | ABSENT  | IN_THIS_BOOT    | LEASE_LAPSED                      | RECORD_EXIT
            UNKNOWN  | STOPPED | IN_EARLIER_BOOT | -                                 | RECORD_HOST_CRASH
            UNKNOWN  | STOPPED | IN_EARLIER_BOOT | EXITED                            | STAY_EXITED
            NEW      | ABSENT  | ENDED           | WANTED_STOPPED REQUEST_HANDLED    | BRING_UP
            RUNNING  | RUNNING | IN_THIS_BOOT    | WANTED_STOPPED                    | SHUT_DOWN
            RUNNING  | RUNNING | IN_THIS_BOOT    | RESTART_REQUESTED                 | SHUT_DOWN
            RUNNING  | RUNNING | IN_THIS_BOOT    | INVALID WANTED_STOPPED            | FAIL
            RUNNING  | STOPPED | IN_THIS_BOOT    | -                                 | RECORD_CRASH
            RUNNING  | STOPPED | IN_THIS_BOOT    | REASSIGNED                        | RECORD_EXIT
            RUNNING  | STOPPED | IN_THIS_BOOT    | HOST_STOPPING                     | RECORD_EXIT
            RUNNING  | STOPPED | IN_THIS_BOOT    | LEASE_LAPSED                      | RECORD_LEASE_EXPIRY
            RUNNING  | STOPPED | IN_THIS_BOOT    | WANTED_STOPPED                    | RESET
            RUNNING  | STOPPED | ENDED           | -                                 | BRING_UP
            RUNNING  | STOPPED | ENDED           | HOST_STOPPING REPORTED_ACTIVE     | RECORD_HOST_SHUTDOWN
            FENCED   | RUNNING | IN_THIS_BOOT    | -                                 | SUPERVISE
            FENCED   | STOPPED | IN_THIS_BOOT    | -                                 | RECORD_LEASE_EXPIRY
            CHANGING | RUNNING | ENDED           | CALL_ENDED                        | FINISH_CALL
            CHANGING | STOPPED | ENDED           | RESTART_REQUESTED REQUEST_HANDLED | BRING_UP
            CHANGING | ABSENT  | ENDED           | -                                 | BRING_UP
            STOPPED  | ABSENT  | ENDED           | -                                 | RECORD_DELETION
            STOPPED  | ABSENT  | ENDED           | VIRTUAL_MACHINE                   | BRING_UP
            STOPPED  | STOPPED | ENDED           | BACKING_OFF                       | BACK_OFF
            STOPPED  | STOPPED | ENDED           | BACKING_OFF RESTART_REQUESTED     | RESET
            STOPPED  | STOPPED | ENDED           | BACKING_OFF HOST_STOPPING         | AWAIT_BOOT
            STOPPED  | STOPPED | ENDED           | EXITED RESTARTS_ALWAYS            | BRING_UP
            STOPPED  | STOPPED | ENDED           | WANTED_STOPPED REQUEST_HANDLED    | STAY_STOPPED
            """)
    void withoutAMigration(RunState state, Found found, LastRun lastRun, String facts, LifecycleAction action) {
        assertThat(new LifecycleDecision(state, found, HandoverState.NONE, lastRun, facts(facts)).action())
                .isEqualTo(action);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # handover      | found   | facts             | action
            IN_DOUBT        | STOPPED | RESTART_REQUESTED | AWAIT_MASTERS
            FORGOTTEN       | STOPPED | -                 | AWAIT_USER
            FORGOTTEN       | STOPPED | RESTART_REQUESTED | RECLAIM
            FORGOTTEN       | STOPPED | DISK_CHOSEN       | RECLAIM
            ABANDONED       | RUNNING | VIRTUAL_MACHINE   | END_ABANDONED
            ARRIVED         | STOPPED | -                 | TAKE_OVER
            ARRIVED         | ABSENT  | -                 | REFUSE
            ARRIVED         | RUNNING | VIRTUAL_MACHINE   | TAKE_OVER
            ARRIVED         | STOPPED | VIRTUAL_MACHINE   | REFUSE
            ARRIVED_STOPPED | STOPPED | -                 | ACCEPT_STOPPED
            REFUSED         | STOPPED | RESTART_REQUESTED | REFUSE
            STALE_COPY      | STOPPED | -                 | DELETE_STALE_COPY
            STALE_COPY      | STOPPED | INVALID           | FAIL
            """)
    void inAMigration(HandoverState handover, Found found, String facts, LifecycleAction action) {
        assertThat(new LifecycleDecision(RunState.UNKNOWN, found, handover, LastRun.ENDED, facts(facts)).action())
                .isEqualTo(action);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # event, from   UNKNOWN  NEW      ABSENT   STOPPED  RUNNING  FENCED  CHANGING
            RUNS          | RUNNING  RUNNING  RUNNING  RUNNING  RUNNING  RUNNING RUNNING
            LOST_LEASE    | FENCED   FENCED   FENCED   FENCED   FENCED   FENCED  FENCED
            STOP_ORDERED  | CHANGING CHANGING CHANGING CHANGING CHANGING FENCED  CHANGING
            HANDED_OFF    | UNKNOWN  NEW      ABSENT   CHANGING CHANGING FENCED  CHANGING
            FOUND_STOPPED | STOPPED  NEW      STOPPED  STOPPED  STOPPED  STOPPED STOPPED
            FOUND_ABSENT  | ABSENT   NEW      ABSENT   ABSENT   ABSENT   ABSENT  ABSENT
            FOUND_NO_DISK | NEW      NEW      NEW      NEW      NEW      NEW     NEW
            """)
    void transitions(RunState.Event event, String next) {
        assertThat(Stream.of(RunState.values()).map(state -> state.on(event).name()))
                .containsExactly(next.split(" +"));
    }
}
