package dev.covey.master.vpn.subscription.relay;

import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.master.vpn.subscription.SubscriptionClient;
import dev.covey.master.vpn.subscription.SubscriptionService;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.CheckReply;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.CheckRequest;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.LookupReply;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.LookupRequest;
import dev.covey.model.Key;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;

/** The master's end of the {@link RelayProtocol}. Thread-safe; a lookup may block. */
public record RelayResponder(SubscriptionService subscriptions) {

    /** Looks up the profile of a token. */
    public LookupReply lookup(StoreView view, LookupRequest request) {
        Optional<SubscriptionProfile> profile =
                subscriptions.find(view, request.token(), request.client().orElse(SubscriptionClient.UNKNOWN));
        Optional<String> logo = profile.map(found -> found.branding().logo());
        boolean outdated = request.logoHash().isPresent() && !request.logoHash().equals(logo.map(String::hashCode));
        return new LookupReply(view.revision(), profile.map(RelayedProfile::of), logo.filter(_ -> outdated));
    }

    /** Looks up a split list. */
    public RelayProtocol.ListReply list(RelayProtocol.ListRequest request) {
        return new RelayProtocol.ListReply(subscriptions.splitList(request.digest()));
    }

    /** Tells a node which of its copies it must delete. */
    public CheckReply check(Resources resources, CheckRequest request) {
        StoreView view = resources.view();
        boolean unchanged = request.since() > 0
                && request.since() <= view.revision()
                && view.holds(new CommitCondition.PrefixUnchanged(Key.specPrefix(VpnKinds.USER), request.since()));
        List<String> invalid = request.hashes().stream()
                .filter(hash -> !isValid(resources, hash))
                .toList();
        return new CheckReply(view.revision(), !unchanged, invalid);
    }

    private static boolean isValid(Resources resources, String hash) {
        return SecretIndex.SUBSCRIPTION
                .id(resources.view(), hash)
                .flatMap(id -> resources.get(VpnKinds.USER, id))
                .filter(user -> user.spec().settings().enabled()
                        && user.spec().subscriptionHash().equals(hash))
                .isPresent();
    }
}
