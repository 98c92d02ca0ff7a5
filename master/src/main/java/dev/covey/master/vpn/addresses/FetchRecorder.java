package dev.covey.master.vpn.addresses;

import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.vpn.addresses.UserRefusals.RefusalReason;
import dev.covey.master.vpn.imported.BackgroundWriter;
import dev.covey.model.Kind;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Records, on any master, where users fetch their subscriptions and why they are refused. Thread-safe.
 *
 * @param self id of this master
 */
public record FetchRecorder(CommandExecutor executor, BackgroundWriter writer, String self) {

    private static final BackgroundWriter.Note FETCH = new BackgroundWriter.Note(
            "/v1/subscription-relay/address",
            "For masters: records where a user has fetched the subscription.",
            body -> new RecordFetch(Json.read(body, Fetch.class)));

    /**
     * What has happened to a user.
     *
     * @param handedOut present if the address was only shown to somebody who passes it on
     */
    private record Fetch(
            String user,
            FetchAddress address,
            Optional<String> app,
            Optional<RefusalReason> refusal,
            Optional<Boolean> handedOut) {}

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
            StoreView view = context.resources().view();
            Instant now = context.now().truncatedTo(ChronoUnit.SECONDS);
            Optional<LastFetch> last = LastFetch.of(view, user.id());
            TransactionBuilder builder =
                    context.newTransaction().expect(user.key().specRow(), user.revision());
            if (fetch.handedOut().isEmpty() || last.isEmpty()) {
                builder.put(
                        LastFetch.row(user.id()),
                        last.filter(LastFetch::isFetched)
                                .map(old -> old.followedBy(fetch.address(), fetch.app(), now))
                                .orElseGet(() -> new LastFetch(
                                        fetch.address(), now, fetch.app(), List.of(), fetch.handedOut())));
            }
            fetch.refusal()
                    .flatMap(reason -> UserRefusals.record(view, user.id(), reason, now))
                    .ifPresent(builder::put);
            return CommandPlan.of(builder, user.key(), "");
        }
    }

    /** Returns the endpoint that standbys call. */
    public ApiEndpoint endpoint() {
        return writer.endpoint(FETCH);
    }

    /**
     * Starts a write if a request is news. Never waits.
     *
     * @param page whether a browser has asked. That says nothing about the URL in the user's app, so it replaces
     *     nothing
     */
    public void fetched(
            String user, FetchAddress address, boolean page, Optional<String> app, Optional<RefusalReason> refusal) {
        StoreView view = executor.reader().local().view();
        Instant now = executor.live().time().instant();
        boolean news = LastFetch.of(view, user)
                .filter(LastFetch::isFetched)
                .map(last -> !page && last.isOutdatedBy(address, app, now))
                .orElse(true);
        boolean refused = refusal.flatMap(reason -> UserRefusals.record(view, user, reason, now))
                .isPresent();
        if ((news || refused) && address.parsed().isPresent()) {
            writer.start(
                    FETCH,
                    new Fetch(
                            user,
                            address.node().isEmpty() ? address.on(self) : address,
                            app,
                            refusal,
                            Optional.empty()));
        }
    }

    /** Notes the subscription URL that a user is given. Until their first request, it counts as their address. */
    public void handedOut(String user, String subscriptionUrl) {
        StoreView view = executor.reader().local().view();
        if (FeatureLevel.isKnownToReach(view, 3) && LastFetch.of(view, user).isEmpty()) {
            var address = new FetchAddress(subscriptionUrl.replaceFirst("/[^/]*$", ""), false, "");
            if (address.parsed().isPresent()) {
                writer.writeIfActive(
                        FETCH,
                        new Fetch(user, address.on(self), Optional.empty(), Optional.empty(), Optional.of(true)));
            }
        }
    }
}
