package dev.covey.master.vpn.subscription.relay;

import dev.covey.master.vpn.split.DestinationSet;
import dev.covey.master.vpn.subscription.SubscriptionClient;
import dev.covey.master.vpn.subscription.SubscriptionRequest;
import dev.covey.master.vpn.subscription.SubscriptionResponse;
import dev.covey.master.vpn.subscription.SubscriptionService;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.CheckReply;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.CheckRequest;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.LookupReply;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.LookupRequest;
import dev.covey.pki.token.BearerTokens;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** Serves subscriptions by asking a master, or from the last cached copy if no master answers. Thread-safe; blocks. */
public final class SubscriptionRelay {

    /** Bounds the load that unauthenticated clients can put on the masters through one node. */
    private static final int MAX_LOOKUPS = 32;

    private final MasterChannel masters;
    private final ProfileCache cache;
    private final Semaphore lookups = new Semaphore(MAX_LOOKUPS, true);

    /** Creates a relay that keeps its copies in {@code cache}. */
    public SubscriptionRelay(MasterChannel masters, ProfileCache cache) {
        this.masters = masters;
        this.cache = cache;
    }

    /** Answers GET; for HEAD the caller leaves out the body. */
    public SubscriptionResponse answer(SubscriptionRequest request) {
        String token = request.token();
        if (request.importedUrl().isPresent()) {
            return answerImportedUrl(request);
        }
        if (!BearerTokens.isSubscription(token)) {
            return SubscriptionResponse.notFound();
        }
        SubscriptionClient client = SubscriptionClient.of(request);
        Optional<LookupReply> reply = lookup(token, client);
        if (reply.isEmpty()) {
            // Only a master can say whether there is room for a device.
            return cache.get(token)
                    .filter(copy -> !client.isRefused(copy.toProfile()))
                    .map(copy -> SubscriptionService.render(request, withLists(copy, _ -> Optional.empty())))
                    .orElseGet(SubscriptionRelay::unavailable);
        }
        Optional<RelayedProfile> profile = reply.get().profile();
        // An outdated notice would replace the working servers in an app, so none is saved.
        if (profile.isPresent() && !profile.get().servers().isEmpty()) {
            cache.put(token, profile.get(), reply.get().revision());
        } else {
            cache.remove(BearerTokens.hash(token));
        }
        return profile.map(found -> render(request, withLists(found, this::fetchList)))
                .orElseGet(SubscriptionResponse::notFound);
    }

    /** Keeps no copy, because a panel's token can be too short to encrypt one with. */
    private SubscriptionResponse answerImportedUrl(SubscriptionRequest request) {
        return lookup(request.token(), SubscriptionClient.of(request))
                .map(reply -> reply.profile()
                        .map(found -> SubscriptionService.render(request, withLists(found, this::fetchList)))
                        .orElseGet(SubscriptionResponse::notFound))
                .orElseGet(SubscriptionRelay::unavailable);
    }

    /**
     * Deletes the copies of deleted, revoked and disabled users. Call it every few seconds: it sends the hashes only
     * after a user has changed, and nothing if there are no copies.
     */
    public void dropInvalidCopies() {
        Map<String, Long> revisions = cache.revisions();
        if (revisions.isEmpty()) {
            return;
        }
        long since = Collections.min(revisions.values());
        if (check(since, List.of()).filter(CheckReply::usersChanged).isEmpty()) {
            return;
        }
        for (List<String> hashes : revisions.keySet().stream()
                .gather(Gatherers.windowFixed(RelayProtocol.MAX_HASHES))
                .toList()) {
            Optional<CheckReply> reply = check(since, hashes);
            if (reply.isEmpty()) {
                return;
            }
            reply.get().invalid().forEach(cache::remove);
            cache.markValid(hashes, reply.get().revision());
        }
    }

    private SubscriptionProfile withLogo(RelayedProfile relayed) {
        SubscriptionProfile profile = relayed.toProfile();
        return profile.withBranding(profile.branding().withLogo(cache.logo().get()));
    }

    private SubscriptionProfile withLists(RelayedProfile relayed, Function<String, Optional<DestinationSet>> fetch) {
        SubscriptionProfile profile = withLogo(relayed);
        return profile.withSplit(cache.lists().complete(profile.split().policies(), fetch));
    }

    private Optional<DestinationSet> fetchList(String digest) {
        return masters.call(RelayProtocol.LIST, new RelayProtocol.ListRequest(digest), RelayProtocol.ListReply.class)
                .flatMap(RelayProtocol.ListReply::list);
    }

    private Optional<CheckReply> check(long since, List<String> hashes) {
        return masters.call(RelayProtocol.CHECK, new CheckRequest(since, hashes), CheckReply.class);
    }

    private Optional<LookupReply> lookup(String token, SubscriptionClient client) {
        try {
            if (!lookups.tryAcquire(1, TimeUnit.SECONDS)) {
                return Optional.empty();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
        try {
            var request = new LookupRequest(
                    token, Optional.of(client), Optional.of(cache.logo().get().hashCode()));
            Optional<LookupReply> reply = masters.call(RelayProtocol.LOOKUP, request, LookupReply.class);
            reply.flatMap(LookupReply::logo).ifPresent(cache.logo()::put);
            return reply;
        } finally {
            lookups.release();
        }
    }

    /**
     * Apps replace their subscription URL with the one in these headers, so the headers only ever name the stable
     * address.
     */
    private static SubscriptionResponse render(SubscriptionRequest request, SubscriptionProfile profile) {
        SubscriptionResponse response = SubscriptionService.render(request, profile);
        if (!profile.urls().stable()
                || request.format().isPresent()
                || request.route().isPresent()) {
            return response;
        }
        return response.with("New-Url", profile.url()).with("Moved-Permanently-To", profile.url());
    }

    private static SubscriptionResponse unavailable() {
        return SubscriptionResponse.bare(503);
    }
}
