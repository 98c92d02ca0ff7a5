package dev.covey.simulation.story;

import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Resource;
import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.client.ScriptLine;
import dev.covey.simulation.client.SimulatedClient;
import dev.covey.simulation.client.WatchingClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a story asks masters for. For one thread. */
final class StoryRequests {

    private final ClusterSimulation simulation;
    private final Map<String, ScriptLine> asked = new HashMap<>();
    private final Map<String, String> answers = new HashMap<>();
    private @Nullable WatchingClient client;
    private int count;

    StoryRequests(ClusterSimulation simulation) {
        this.simulation = simulation;
    }

    /** Asks or reads as a line says; false if its verb is none of these. */
    boolean done(ScriptLine line) {
        switch (line.verb()) {
            case "ask" -> ask(line);
            case "read" -> read(line);
            case "watch" -> watch(line.at(1));
            default -> {
                return false;
            }
        }
        return true;
    }

    /** {@code ask [ID] MASTER to WORDS}, or {@code ask ID MASTER again}. */
    private void ask(ScriptLine line) {
        boolean again = line.has("again");
        boolean named = again || line.all().indexOf("to") == 3;
        String id = named ? line.at(1) : "request-" + ++count;
        String via = line.at(named ? 2 : 1);
        ScriptLine scriptLine = again ? known(id) : line.rest(named ? 4 : 3);
        asked.put(id, scriptLine);
        simulation.ask(id, via, scriptLine, result -> {
            answers.put(id, word(result));
            answered(scriptLine, result);
        });
    }

    /** {@code done}, {@code unknown}, {@code refused CODE}, or {@code none} so far. */
    String answer(String id) {
        return answers.getOrDefault(id, "none");
    }

    private static String word(SimulatedClient.Result result) {
        return switch (result) {
            case SimulatedClient.Result.Made _ -> "done";
            case SimulatedClient.Result.Refused(var problem) -> "refused " + problem.code();
            case SimulatedClient.Result.Unknown _ -> "unknown";
        };
    }

    /** {@code watch MASTER}: a client follows who is a user. */
    private void watch(String master) {
        client = new WatchingClient(
                simulation.group().cluster().store(master),
                simulation.network().agenda(),
                simulation.chronicle(),
                simulation.names());
    }

    /** Whom the client that watches takes for a user. */
    List<String> watched() {
        return Objects.requireNonNull(client).users();
    }

    private ScriptLine known(String id) {
        ScriptLine scriptLine = asked.get(id);
        if (scriptLine == null) {
            throw new IllegalArgumentException("nothing was asked as " + id);
        }
        return scriptLine;
    }

    private void answered(ScriptLine scriptLine, SimulatedClient.Result result) {
        boolean joined = scriptLine.line().startsWith("node join");
        if (joined && result instanceof SimulatedClient.Result.Made) {
            simulation.startNode(scriptLine.at(2));
        }
        if (scriptLine.line().startsWith("master add")) {
            simulation.votingRole(scriptLine.at(2));
        }
    }

    /** {@code read NAME at MASTER}: how a user stands. */
    private void read(ScriptLine line) {
        String master = line.after("at").orElseThrow();
        ReadResult readResult =
                simulation.machine(master).master().orElseThrow().read();
        Resource<UserSpec, UserStatus> user = readResult.resources().find(VpnKinds.USER, line.at(1));
        long used = UsageCounter.of(readResult.resources().view(), user.spec().number())
                .used(user.spec().usedOffsetBytes());
        String age = readResult.staleSeconds().isPresent()
                ? "stale for %d seconds".formatted(readResult.staleSeconds().getAsLong())
                : "up to date";
        String state = EnumNames.of(UserStatus.stateOf(user));
        simulation
                .chronicle()
                .say(
                        "admin",
                        "reads at %s that user %s is %s with %d bytes used, %s"
                                .formatted(master, line.at(1), state, used, age));
    }
}
