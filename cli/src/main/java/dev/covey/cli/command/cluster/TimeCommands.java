package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.CellFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code covey time} commands. */
@Command(name = "time", description = "Shows and sets cluster time, which decides what has expired.")
public final class TimeCommands {

    private static final String TIME = ApiRequests.of("time");

    @Command(name = "show", description = "Compares cluster time with the active master's clock.")
    void show(@Mixin GlobalOptions options) {
        Api.Time time = Api.Time.of(options.client().get(TIME));
        if (options.output().isMachineReadable()) {
            options.output().document(time);
            return;
        }
        List<String> lines = new ArrayList<>();
        lines.add(QuorumCommands.fact("Cluster time", CellFormatter.time(time.clusterTime())));
        lines.add(QuorumCommands.fact(
                "Clock",
                "%s on %s, %s by NTP"
                        .formatted(
                                CellFormatter.time(time.clock()),
                                CellFormatter.text(time.master()),
                                time.ntpSynchronized() ? "synchronized" : "not synchronized")));
        if (time.hasHeld()) {
            lines.add("");
            lines.add("The clock " + CellFormatter.text(time.held()) + ". Cluster time does not follow it.");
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
        Api.Time before = Api.Time.of(options.client().get(TIME));
        String change = "from %s to %s%s"
                .formatted(
                        CellFormatter.time(before.clusterTime()), CellFormatter.time(before.clock()), effect(before));
        confirm.ask("Set cluster time " + change);
        ApiReply after = options.client().post(TIME + ":set", new Api.SetTimeRequest().time(expected));
        options.output().done(after, "Cluster time was set " + change + ".");
    }

    private static String effect(Api.Time time) {
        long expire = time.usersToExpire();
        long restore = time.usersToRestore();
        long users = expire + restore;
        return users == 0
                ? ""
                : ", which %s %d user%s".formatted(expire > 0 ? "expires" : "restores", users, users == 1 ? "" : "s");
    }
}
