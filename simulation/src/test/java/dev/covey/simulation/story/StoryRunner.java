package dev.covey.simulation.story;

import dev.covey.model.guests.InstanceClass;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.client.ScriptLine;
import dev.covey.simulation.time.NodeClock;
import dev.covey.simulation.worker.SimulatedImages;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Plays a script. Its first lines say what there is: {@code masters A…}, {@code workers A…}, {@code route NAME},
 * {@code inbound NAME on WORKER [route NAME]}, {@code user NAME …}, {@code instance NAME class CLASS}, {@code volume
 * NAME of INSTANCE on WORKER replica WORKER}, {@code image NAME [crashes [late]] [volume PATH]}, {@code repository NAME
 * [hourly-from TIME]}. Then come lines {@code at TIME VERB…} in the order of time, and {@code end TIME}. Empty lines
 * and those that begin with {@code #} are passed over. For one thread; used once.
 */
public final class StoryRunner {

    private static final long SEED = 1;

    private final List<String> masters = new ArrayList<>();
    private final List<String> workers = new ArrayList<>();
    private @Nullable ClusterSimulation simulation;
    private @Nullable StoryRequests requests;
    private @Nullable StoryAssertions assertions;
    private boolean started;
    private boolean logFromStart;
    private int beginning;
    private long users;

    /** Plays it; returns the lines of the log. */
    public static List<String> play(List<String> script) {
        StoryRunner runner = new StoryRunner();
        try {
            return runner.run(script);
        } finally {
            Optional.ofNullable(runner.simulation).ifPresent(ClusterSimulation::close);
        }
    }

    private List<String> run(List<String> script) {
        for (String line : script) {
            if (!line.isBlank() && !line.startsWith("#")) {
                try {
                    play(ScriptLine.of(line));
                } catch (RuntimeException e) {
                    throw new IllegalArgumentException("at the line '" + line + "': " + e, e);
                }
            }
        }
        List<String> lines = new ArrayList<>(simulation().chronicle().lines());
        if (!logFromStart) {
            lines.subList(0, beginning).clear();
        }
        simulation().errors().forEach(error -> lines.add("logged as an error: " + error));
        simulation().breaches().forEach(breach -> lines.add("BROKEN: " + breach));
        simulation().data().missingWrites().forEach(breach -> lines.add("BROKEN: " + breach));
        simulation().runningInTrash().forEach(breach -> lines.add("BROKEN: " + breach));
        expecting().breaches().forEach(breach -> lines.add("BROKEN: " + breach));
        return lines;
    }

    private void play(ScriptLine line) {
        switch (line.verb()) {
            case "from-the-beginning" -> logFromStart = true;
            case "masters" -> masters.addAll(line.rest(1).all());
            case "workers" -> workers.addAll(line.rest(1).all());
            case "blank" -> simulation().addBlank(line.at(1));
            case "blank-master" -> simulation().addBlankMaster(line.at(1));
            case "blank-witness" -> simulation().addBlankWitness(line.at(1));
            case "route" -> simulation().seed().route(line.at(1));
            case "inbound" -> inbound(line);
            case "user" -> user(line);
            case "image" ->
                simulation()
                        .image(
                                line.at(1),
                                new SimulatedImages.Behavior(
                                        line.has("crashes"),
                                        line.has("late"),
                                        line.after("volume").stream().toList()));
            case "repository" ->
                simulation().repository(line.at(1), line.after("hourly-from").map(ScriptLine::duration));
            case "instance" -> simulation().instance(line.at(1), kind(line));
            case "volume" ->
                simulation()
                        .volume(
                                line.at(1),
                                line.after("of").orElseThrow(),
                                line.after("on").orElseThrow(),
                                line.after("replica").orElseThrow());
            case "at" -> at(ScriptLine.duration(line.at(1)), line.rest(2));
            case "end" -> pass(ScriptLine.duration(line.at(1)));
            default -> throw new IllegalArgumentException("no such line");
        }
    }

    private ClusterSimulation simulation() {
        if (simulation == null) {
            simulation = new ClusterSimulation(SEED, masters, workers);
        }
        return simulation;
    }

    private StoryRequests asking() {
        if (requests == null) {
            requests = new StoryRequests(simulation());
        }
        return requests;
    }

    private StoryAssertions expecting() {
        if (assertions == null) {
            assertions = new StoryAssertions(simulation(), asking());
        }
        return assertions;
    }

    private void pass(Duration moment) {
        if (!started) {
            started = true;
            simulation().machines().forEach(machine -> machine.dock().enableTunnels());
            simulation().start();
        }
        simulation().runUntil(moment);
    }

    private void at(Duration moment, ScriptLine line) {
        boolean first = !started;
        pass(moment);
        if (first) {
            beginning = simulation().chronicle().lines().size();
        }
        if (asking().done(line) || expecting().done(line)) {
            return;
        }
        if (!line.verb().equals("traffic")) {
            simulation().chronicle().say("story", line.line());
        }
        if (!new StoryFaults(simulation()).done(line)) {
            throw new IllegalArgumentException("no such verb");
        }
    }

    private static InstanceClass kind(ScriptLine line) {
        return EnumNames.parse("class", line.after("class").orElseThrow(), InstanceClass.class);
    }

    private void inbound(ScriptLine line) {
        ResourceSeeder seed = simulation().seed();
        String name = line.at(1);
        seed.create(
                name,
                new InboundSpec(
                        InboundSettings.of(
                                line.after("on").orElseThrow(),
                                line.after("route").orElse(""),
                                443,
                                "www.example.com"),
                        ResourceSeeder.sealed("k".repeat(43)),
                        "k".repeat(43),
                        List.of("ab")));
    }

    private void user(ScriptLine line) {
        long limit = line.after("limit").map(Long::parseLong).orElse(0L);
        Optional<Instant> expiry =
                line.after("expires").map(after -> NodeClock.BEGINNING.plus(ScriptLine.duration(after)));
        String[] routes = line.after("route").stream().toArray(String[]::new);
        ResourceSeeder seed = simulation().seed();
        seed.create(line.at(1), ResourceSeeder.userSpec(++users, limit, expiry, routes));
        seed.commit(simulation().draft().put("x/number/user", Json.utf8(Long.toString(users))));
    }
}
