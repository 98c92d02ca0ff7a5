package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TestMailbox;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * The management of a cluster of two machines moves from one to the other and back, again and again, first while a
 * client fetches its subscription, then while one of them is killed. The codes come by mail to one of them.
 */
@Tag("acceptance")
@Tag("long")
final class MasterSwapTest {

    private static final Duration SHORT = Duration.ofSeconds(20);

    /** Beginnings of the stages' names. */
    private static final List<String> STAGES =
            List.of("The new master", "Promote it to a voter", "It takes", "The other nodes", "The old");

    @Test
    void aSwapGoesUnnoticedAndSurvivesACrashInEachStage() {
        play(swaps -> swaps.crashes(false));
    }

    @Test
    void aSwapSurvivesTheCrashOfEitherMachineInEachStage() {
        play(swaps -> swaps.crashes(true));
    }

    private static void play(Consumer<Swaps> crashes) {
        TestMachines.play(machines -> {
            Swaps swaps = new Swaps(machines);
            swaps.run();
            crashes.accept(swaps);
            Assumptions.assumeTrue(swaps.mailbox.isPresent(), "all went well, but by mail: needs smtpd (opensmtpd)");
        });
    }

    /** Two machines and a client. */
    private static final class Swaps {
        private final TestMachines machines;
        private final Map<LabHost, RunningProcess> processes = new LinkedHashMap<>();
        private final LabHost one;
        private final LabHost two;
        private final LabHost client;
        private LabHost active;
        private Optional<TestMailbox> mailbox = Optional.empty();

        Swaps(TestMachines machines) {
            this.machines = machines;
            one = machines.host("one", 1);
            two = machines.host("two", 2);
            client = machines.host("client", 9);
            active = one;
        }

        void run() {
            processes.put(one, machines.start(one, "first", "create lab"));
            TestMachines.ready(one, process(one));
            String string = machines.value(one, "join-info --role worker");
            processes.put(two, machines.start(two, "join", "join --node-name two " + string));
            TestMachines.ready(two, process(two));
            mailIsSetUp();
            machines.covey(one, "user create anna");
            String link = machines.value(one, "user link anna");
            String path = link.substring(link.indexOf("/sub/"));

            refusesWhatIsNotTheCode();
            try (RunningProcess polling = client.start("polling", polling(path))) {
                swapped("");
                machines.covey(two, "route create in-between");
                swapped("");
                swapped("");
                assertThat(polling.alive()).as(polling::output).isTrue();
                assertThat(polling.output()).contains("served").doesNotContain("FAILED");
            }
        }

        /** On one of the two: the other has no mail server, so there root reads the codes. */
        private void mailIsSetUp() {
            mailbox = TestMailbox.on(one);
            if (mailbox.isPresent()) {
                machines.covey(
                        one, "mail set 127.0.0.1 --security none --from covey@example.org --to " + TestMailbox.ADDRESS);
                assertThat(machines.covey(one, "mail test")).contains("accepted for delivery");
            }
        }

        /** In each stage one of the machines is killed, by turns, or one after the other. */
        void crashes(boolean both) {
            for (int i = 0; i < STAGES.size(); i++) {
                List<LabHost> byTurns = i % 2 == 0 ? List.of(one, two) : List.of(two, one);
                for (LabHost victim : both ? byTurns : List.of(byTurns.getFirst())) {
                    swapped(STAGES.get(i), victim);
                }
            }
            assertThat(machines.covey(active, "route list")).contains("in-between");
        }

        /** Asks one master and, where that is none now, the other, as an app with two links does. */
        private String polling(String path) {
            return """
            bash -c 'for i in {1..100000}; do
              ok=
              for at in %s %s; do
                curl -fsk -m 5 -o /dev/null https://$at:8443%s && ok=1 && break
              done
              [ "$ok" ] && echo served || echo FAILED
              sleep 0.1
            done'\
            """.formatted(one.address(), two.address(), path);
        }

        private void refusesWhatIsNotTheCode() {
            JsonNode swap = document("master swap two -o json");
            String id = swap.path("id").asString();
            until("it waits for its code", () -> state(id).equals("AwaitingCode"));
            assertThat(machines.tried(one, "node rename two zwei"))
                    .as("the topology is locked")
                    .contains(swap.path("name").asString());
            assertThat(machines.exit(one, "operation confirm %s 123".formatted(id)))
                    .isEqualTo(5);
            assertThat(swap.toString()).doesNotContain(code(id));
            for (int i = 0; i < 4; i++) {
                machines.exit(one, "operation confirm %s wrong".formatted(id));
            }
            until("it gives up", () -> state(id).equals("Cancelled"));
            assertThat(machines.exit(one, "node rename two two")).isZero();
        }

        private void swapped(String stage, LabHost... victims) {
            LabHost to = active.equals(one) ? two : one;
            String id = document("master swap %s -o json".formatted(to.name()))
                    .path("id")
                    .asString();
            until("it waits for its code", () -> state(id).equals("AwaitingCode"));
            machines.covey(active, "operation confirm --no-wait %s %s".formatted(id, code(id)));
            for (LabHost victim : victims) {
                until(stage, () -> reached(id, stage));
                process(victim).signal("KILL");
                process(victim).await(SHORT);
                processes.put(victim, machines.start(victim, "again", "server"));
            }
            AtomicReference<JsonNode> end = new AtomicReference<>(Json.object());
            until("the swap in '%s' ends".formatted(stage), () -> {
                end.set(operation(id));
                return List.of("Succeeded", "Failed").contains(state(end.get()));
            });
            assertThat(state(end.get())).as(end.toString()).isEqualTo("Succeeded");
            active = to;
            LabHost old = to.equals(one) ? two : one;
            until(
                    old.name() + " is a worker",
                    () -> old.run("curl -fsk -m 5 https://127.0.0.1:8443/readyz")
                            .contains("worker"));
        }

        /** Whether a stage has begun, or all is over. */
        private boolean reached(String id, String stage) {
            JsonNode status = operation(id).path("status");
            return status.path("stages")
                            .valueStream()
                            .filter(s -> s.path("name").asString("").startsWith(stage))
                            .anyMatch(s -> !s.path("state").asString("").equals("Pending"))
                    || status.path("state").asString("").equals("Succeeded");
        }

        private String state(String id) {
            return state(operation(id));
        }

        private static String state(JsonNode operation) {
            return operation.at("/status/state").asString("");
        }

        /** From whichever of the two is a master. */
        private JsonNode operation(String id) {
            try {
                return TestMachines.asked(one, "operations/" + id);
            } catch (RuntimeException e) {
                return TestMachines.asked(two, "operations/" + id);
            }
        }

        private String code(String id) {
            if (active.equals(one) && mailbox.isPresent()) {
                return mailbox.get().code(id);
            }
            if (mailbox.isPresent()) {
                until("it says so", () -> operation(id).toString().contains("not be mailed"));
            }
            return machines.value(active, "operation show %s --code".formatted(id));
        }

        private JsonNode document(String command) {
            return Json.readTree(Json.utf8(machines.value(active, command)));
        }

        private RunningProcess process(LabHost host) {
            return Objects.requireNonNull(processes.get(host));
        }
    }
}
