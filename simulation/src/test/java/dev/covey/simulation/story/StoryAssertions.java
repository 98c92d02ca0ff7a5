package dev.covey.simulation.story;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.client.ScriptLine;
import dev.covey.simulation.trace.RecordFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What must be so at a moment of a story: a log that is written again must not hide that it no longer is. For one
 * thread.
 *
 * <p>{@code expect QUESTION is ANSWER}; the questions are {@code KIND NAME FIELD}, {@code nodes}, {@code users},
 * {@code voters}, {@code served at MACHINE}, {@code watched}, {@code certificate MACHINE}, {@code answer ID},
 * {@code lost}, {@code lost-writes VOLUME}, {@code writes VOLUME}, {@code root-writes INSTANCE}, {@code stored-writes
 * MACHINE}, {@code trash}, {@code running at MACHINE}, {@code services}, {@code volumes}, {@code versions PROJECT},
 * {@code last-operation}, {@code alarms}, {@code starts INSTANCE}, {@code led PORT}, which is how many instances its
 * clients find, and {@code fewest PORT}, the fewest since the same was asked before.
 */
final class StoryAssertions {

    private static final Pattern LOST = Pattern.compile(" node (\\S+): .*→ Lost");
    private static final Map<String, Type<?, ?>> TYPES = Map.of(
            "cluster",
            CoreKinds.CLUSTER,
            "node",
            CoreKinds.NODE,
            "inbound",
            VpnKinds.INBOUND,
            "instance",
            GuestKinds.INSTANCE,
            "volume",
            GuestKinds.VOLUME,
            "user",
            VpnKinds.USER);

    private final ClusterSimulation simulation;
    private final StoryRequests requests;
    private final List<String> breaches = new ArrayList<>();

    StoryAssertions(ClusterSimulation simulation, StoryRequests requests) {
        this.simulation = simulation;
        this.requests = requests;
    }

    /** Looks whether a line is true; false if its verb is another. */
    boolean done(ScriptLine line) {
        if (!line.verb().equals("expect")) {
            return false;
        }
        int is = line.all().indexOf("is");
        ScriptLine question = ScriptLine.of(String.join(" ", line.all().subList(1, is)));
        String expected = line.rest(is + 1).line();
        String found = answer(question);
        if (!found.equalsIgnoreCase(expected)) {
            breaches.add("%s, but it is %s".formatted(line.line(), found));
        }
        return true;
    }

    /** What was not so. */
    List<String> breaches() {
        return List.copyOf(breaches);
    }

    private String answer(ScriptLine question) {
        return switch (question.verb()) {
            case "nodes" -> all(resources().list(CoreKinds.NODE).stream().map(Resource::name));
            case "users" -> all(resources().list(VpnKinds.USER).stream().map(Resource::name));
            case "voters" -> all(simulation.group().voters().stream());
            case "served" -> served(question.at(2));
            case "watched" -> all(requests.watched().stream());
            case "certificate" -> certificate(question.at(1));
            case "answer" -> requests.answer(question.at(1));
            case "lost" -> lost();
            case "lost-writes" ->
                simulation
                                .data()
                                .lost(resources()
                                        .find(GuestKinds.VOLUME, question.at(1))
                                        .id())
                                .toSeconds() + "s";
            case "writes" ->
                simulation
                                .data()
                                .written(PlacedVolume.find(resources(), question.at(1)))
                                .toSeconds() + "s";
            case "services" ->
                all(resources().list(ElasticKinds.ELASTIC_CLUSTER).stream().map(Resource::name));
            case "root-writes" ->
                simulation
                                .data()
                                .written(resources().find(GuestKinds.WORKER_INSTANCE, question.at(1)))
                                .toSeconds() + "s";
            case "stored-writes" -> simulation.data().stored(question.at(1)).toSeconds() + "s";
            case "volumes" ->
                all(resources().list(GuestKinds.VOLUME).stream()
                        .filter(volume -> !volume.spec().inTrash())
                        .map(Resource::name));
            case "trash" ->
                all(resources().stream(CoreKinds.TRASH)
                        .map(entry -> entry.spec().sort() + "/" + entry.name()));
            case "running" ->
                all(simulation.machine(question.at(2)).dock().running().stream()
                        .map(id -> simulation.names().of(GuestKinds.INSTANCE, id)));
            case "versions" -> versions(question.at(1));
            case "last-operation" -> lastOperation();
            case "boots" -> simulation.machine(question.at(1)).dock().boot();
            case "alarms" -> count(" event: alarm ");
            case "starts" -> count(": starts " + question.at(1));
            case "led" -> "" + simulation.turnout().now((int) question.number(1));
            case "fewest" -> "" + simulation.turnout().fewest((int) question.number(1));
            default -> field(question);
        };
    }

    private static String all(Stream<String> names) {
        String all = names.sorted().collect(Collectors.joining(" "));
        return all.isEmpty() ? "nobody" : all;
    }

    private Resources resources() {
        String leader = simulation.group().leader().orElseThrow();
        return new Resources(simulation.group().cluster().store(leader).view());
    }

    /** Such as {@code 1:Deployed 2:RolledBack}. */
    private String versions(String project) {
        return all(
                ProjectVersion.list(
                                resources().view(),
                                resources().find(ElasticKinds.PROJECT, project).id())
                        .stream()
                        .map(version -> version.number() + ":" + EnumNames.of(version.phase())));
    }

    private String lastOperation() {
        return resources().list(CoreKinds.OPERATION).stream()
                .max(Comparator.comparingLong(Resource::revision))
                .flatMap(Resource::status)
                .map(status -> EnumNames.of(status.state()))
                .orElse("none");
    }

    private String served(String machine) {
        return all(simulation.machine(machine).core().admitted().values().stream()
                .flatMap(users -> users.stream())
                .distinct()
                .map(simulation.names()::user));
    }

    private String certificate(String machine) {
        return simulation.machine(machine).certified().isPositive() ? "valid" : "expired";
    }

    private String count(String text) {
        return ""
                + simulation.chronicle().lines().stream()
                        .filter(line -> line.contains(text))
                        .count();
    }

    /** Which nodes were ever taken for Lost. */
    private String lost() {
        return all(simulation.chronicle().lines().stream()
                .map(LOST::matcher)
                .filter(Matcher::find)
                .map(line -> line.group(1))
                .distinct());
    }

    /** What a status says under a name, or else the specification. */
    private String field(ScriptLine question) {
        Type<?, ?> type = Objects.requireNonNull(TYPES.get(question.verb()), question.verb());
        Resource<?, ?> resource = resources().find(type, question.at(1));
        return resource.status()
                .flatMap(status -> RecordFormatter.read((Record) status, question.at(2)))
                .or(() -> RecordFormatter.read((Record) resource.spec(), question.at(2)))
                .orElse("unknown");
    }
}
