package dev.covey.master.vpn.addresses;

import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.vpn.imported.BackgroundWriter;
import dev.covey.model.Kind;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import java.time.temporal.ChronoUnit;

/**
 * Records, on any master, where users fetch their subscriptions. Thread-safe.
 *
 * @param self id of this master
 */
public record FetchRecorder(CommandExecutor executor, BackgroundWriter writer, String self) {

    private static final BackgroundWriter.Note FETCH = new BackgroundWriter.Note(
            "/v1/subscription-relay/address",
            "For masters: records where a user has fetched the subscription.",
            body -> new RecordFetch(Json.read(body, Fetch.class)));

    private record Fetch(String user, FetchAddress address) {}

    private record RecordFetch(Fetch fetch) implements Command {

        @Override
        public Kind kind() {
            return VpnKinds.USER;
        }

        @Override
        public String verb() {
            return "record-address";
        }

        @Override
        public boolean isAudited() {
            return false;
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            var user = context.resources().require(VpnKinds.USER, fetch.user());
            var last = new LastFetch(fetch.address(), context.now().truncatedTo(ChronoUnit.SECONDS));
            return CommandPlan.of(
                    context.newTransaction()
                            .expect(user.key().specRow(), user.revision())
                            .put(LastFetch.row(user.id()), last),
                    user.key(),
                    "");
        }
    }

    /** Returns the endpoint that standbys call. */
    public ApiEndpoint endpoint() {
        return writer.endpoint(FETCH);
    }

    /**
     * Starts a write if the address is news. Never waits.
     *
     * @param page whether a browser has asked. That says nothing about the URL in the user's app, so it replaces
     *     nothing
     */
    public void fetched(String user, FetchAddress address, boolean page) {
        boolean news = LastFetch.of(executor.reader().local().view(), user)
                .map(last -> !page
                        && last.isOutdatedBy(address, executor.live().time().instant()))
                .orElse(true);
        if (news && address.parsed().isPresent()) {
            writer.start(FETCH, new Fetch(user, address.node().isEmpty() ? address.on(self) : address));
        }
    }
}
