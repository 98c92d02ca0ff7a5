package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey time} commands. */
@Command(name = "time", description = "Shows and sets cluster time, which decides what has expired.")
public final class TimeCommands {

    private static final String TIME = ApiRequests.of("time");

    @Command(name = "show", description = "Compares cluster time with the active master's clock.")
    void show(@Mixin GlobalOptions options) {
        JsonNode time = options.client().get(TIME).json();
        if (options.output().isMachineReadable()) {
            options.output().document(time);
            return;
        }
        List<String> lines = new ArrayList<>();
        lines.add(QuorumCommands.fact("Cluster time", CellFormatter.time(time.path("clusterTime"))));
        lines.add(QuorumCommands.fact(
                "Clock",
                "%s on %s, %s by NTP"
                        .formatted(
                                CellFormatter.time(time.path("clock")),
                                CellFormatter.text(time.path("master")),
                                time.path("ntpSynchronized").asBoolean(false) ? "synchronized" : "not synchronized")));
        if (time.path("held").isString()) {
            lines.add("");
            lines.add("The clock " + CellFormatter.text(time.path("held")) + ". Cluster time does not follow it.");
            lines.add("If the clock is right, run 'covey time set'" + effect(time) + ".");
        }
        options.output().lines(lines);
    }

    @Command(
            name = "set",
            description = {
                "Sets cluster time to the active master's clock, forwards or backwards.",
                "Users and tokens that expired by a wrong time work again."
            })
    void set(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(
                            paramLabel = "TIME",
                            arity = "0..1",
                            description = "The right time, such as 2027-03-01T12:00:00Z. Nothing is set"
                                    + " if the clock differs from it by more than five"
                                    + " minutes.")
                    @Nullable
                    String expected) {
        JsonNode before = options.client().get(TIME).json();
        String change = "from %s to %s%s"
                .formatted(
                        CellFormatter.time(before.path("clusterTime")),
                        CellFormatter.time(before.path("clock")),
                        effect(before));
        confirm.ask("Set cluster time " + change);
        JsonNode after = options.client()
                .post(TIME + ":set", expected == null ? ApiRequests.body() : ApiRequests.body("time", expected))
                .json();
        options.output().done(after, "Cluster time was set " + change + ".");
    }

    private static String effect(JsonNode time) {
        long expire = time.path("usersToExpire").asLong(0);
        long restore = time.path("usersToRestore").asLong(0);
        long users = expire + restore;
        return users == 0
                ? ""
                : ", which %s %d user%s".formatted(expire > 0 ? "expires" : "restores", users, users == 1 ? "" : "s");
    }
}
