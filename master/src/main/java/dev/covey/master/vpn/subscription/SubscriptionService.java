package dev.covey.master.vpn.subscription;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.vpn.imported.OldToken;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.vpn.split.DestinationSet;
import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.master.vpn.subscription.choice.InboundCandidate;
import dev.covey.master.vpn.subscription.choice.InboundSelector;
import dev.covey.master.vpn.subscription.choice.LinkOrigins;
import dev.covey.master.vpn.subscription.choice.RoutePool;
import dev.covey.master.vpn.subscription.choice.RoutingSnapshot;
import dev.covey.master.vpn.subscription.choice.RoutingSnapshotCache;
import dev.covey.master.vpn.subscription.format.RequestedFormat;
import dev.covey.master.vpn.subscription.format.ShareLinks;
import dev.covey.master.vpn.subscription.format.SubscriptionFormat;
import dev.covey.master.vpn.subscription.page.SubscriptionPage;
import dev.covey.master.vpn.subscription.profile.AccountDetails;
import dev.covey.master.vpn.subscription.profile.AccountSummary;
import dev.covey.master.vpn.subscription.profile.NameVariables;
import dev.covey.master.vpn.subscription.profile.ProfileBranding;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Notice;
import dev.covey.master.vpn.subscription.profile.ProfileUrls;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import dev.covey.master.vpn.subscription.profile.UniqueEntryNames;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.language.MessageCatalog;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnAccount;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.UserCredentials;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves users' subscriptions. Safe from any thread; waits only as {@link AccountDetailsLoader} does. */
public final class SubscriptionService {

    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionService.class);

    private final Supplier<StoreView> views;
    private final ResourceCache decoded;
    private final SecretUnsealer unsealer;
    private final InstantSource time;
    private volatile Consumer<Resource<UserSpec, UserStatus>> importedUrlUsed = _ -> {};
    private volatile FetchListener fetched = (_, _, _) -> {};
    private final RoutingSnapshotCache cache;
    private final AccountDetailsLoader details;

    /**
     * Creates the service.
     *
     * @param views supplies this master's latest store view
     * @param decoded the cache shared by all readers of this store
     * @param time cluster time
     */
    public SubscriptionService(
            Supplier<StoreView> views,
            ResourceCache decoded,
            SecretUnsealer unsealer,
            InstantSource time,
            RoutingSnapshotCache cache,
            AccountDetailsLoader details) {
        this.views = views;
        this.decoded = decoded;
        this.unsealer = unsealer;
        this.time = time;
        this.cache = cache;
        this.details = details;
    }

    /** Registers the listener that is told each user who comes by an imported subscription URL. It must not block. */
    public void onImportedUrl(Consumer<Resource<UserSpec, UserStatus>> listener) {
        importedUrlUsed = listener;
    }

    /** Learns of each request for a user's subscription. It must not block. */
    @FunctionalInterface
    public interface FetchListener {
        /** Is given the user's id, who has asked, and what they get. */
        void fetched(String user, SubscriptionClient client, SubscriptionProfile profile);
    }

    /** Registers the one listener. */
    public void onFetch(FetchListener listener) {
        fetched = listener;
    }

    /** Answers GET; for HEAD the caller leaves out the body. */
    public SubscriptionResponse answer(SubscriptionRequest request) {
        try {
            return find(views.get(), request.token(), SubscriptionClient.of(request))
                    .map(profile -> render(request, profile))
                    .orElseGet(SubscriptionResponse::notFound);
        } catch (ProblemException e) {
            return SubscriptionResponse.refusal(503, "This subscription is temporarily unavailable. Contact support.");
        }
    }

    /**
     * Returns the profile that a token opens in a view.
     *
     * @throws ProblemException if the user's secrets cannot be opened, or a new device cannot be recorded
     */
    public Optional<SubscriptionProfile> find(StoreView view, String token, SubscriptionClient client) {
        return user(view, token).map(user -> {
            SubscriptionProfile profile = details.addTo(profileOrLog(view, user, token), view, user, client);
            fetched.fetched(user.id(), client, profile);
            return profile;
        });
    }

    private SubscriptionProfile profileOrLog(StoreView view, Resource<UserSpec, UserStatus> user, String token) {
        try {
            return profile(view, user, token);
        } catch (ProblemException e) {
            LOG.error("subscription of user {}: {}", user.id(), e.problem().message());
            throw e;
        }
    }

    /**
     * Returns a user's subscription URL and share links for administrators, even if the user may not use them now.
     *
     * @throws ProblemException if the user's secrets cannot be opened
     */
    public UserLinks links(Resource<UserSpec, UserStatus> user) {
        RoutingSnapshot snapshot = cache.at(views.get());
        String row = user.key().specRow();
        String token = unsealer.open(row, user.spec().subscription());
        List<UserLinks.Link> links = lines(snapshot, user, account(views.get(), user, snapshot)).stream()
                .map(line -> new UserLinks.Link(
                        snapshot.topology().split().policyOf(line.inbound()).route(),
                        line.server().name(),
                        ShareLinks.link(line.server())))
                .toList();
        return new UserLinks(url(snapshot.topology().origins().primary(), token), links);
    }

    /** Returns the split list with this digest, if it is current. */
    public Optional<DestinationSet> splitList(String digest) {
        return Optional.ofNullable(
                cache.at(views.get()).topology().split().lists().get(digest));
    }

    /** Writes a profile in the format and the language that a request asks for. */
    public static SubscriptionResponse render(SubscriptionRequest request, SubscriptionProfile found) {
        MessageCatalog messages = MessageCatalog.choose(
                request.acceptLanguage().orElse(""), found.branding().defaultLanguage());
        ProfileUrls urls = request.importedUrl()
                .map(link -> link.shown(found.urls()))
                .or(() -> request.host().map(found.urls()::requestedAt))
                .orElse(found.urls());
        SubscriptionProfile profile = SubscriptionNotices.translate(found.withUrls(urls), messages);
        Optional<RequestedFormat> requested =
                RequestedFormat.of(request.format(), request.accept(), request.userAgent());
        if (requested.isEmpty()) {
            String formats = SubscriptionFormat.words() + ", " + RequestedFormat.PAGE;
            return SubscriptionResponse.refusal(400, "The format must be one of " + formats + ".");
        }
        return switch (requested.get()) {
            case RequestedFormat.Page _ ->
                SubscriptionHeaders.page(
                        profile,
                        SubscriptionPage.html(
                                profile, messages, request.userAgent().orElse(""), request.host()));
            case RequestedFormat.File(SubscriptionFormat format) ->
                SubscriptionHeaders.forDevice(
                        request.route()
                                .map(name -> profile.onlyRoute(name, SubscriptionNotices.noRoute(messages)))
                                .orElse(profile),
                        request.format().isEmpty() && profile.needsFullConfiguration()
                                ? RequestedFormat.withRules(format, request.userAgent())
                                : format,
                        request,
                        messages);
        };
    }

    private SubscriptionProfile profile(StoreView view, Resource<UserSpec, UserStatus> user, String token) {
        RoutingSnapshot snapshot = cache.at(view);
        AccountSummary account = account(view, user, snapshot);
        Optional<Notice> notice = SubscriptionNotices.of(account);
        List<Line> lines = notice.isPresent() ? List.of() : lines(snapshot, user, account);
        List<ProfileEntry> entries = lines.isEmpty()
                ? List.of(notice.orElse(SubscriptionNotices.NOWHERE))
                : lines.stream().<ProfileEntry>map(Line::server).toList();
        SplitRouting split = snapshot.topology()
                .split()
                .forEntries(lines.stream()
                        .collect(Collectors.toMap(line -> line.server().name(), Line::inbound)));
        return new SubscriptionProfile(
                snapshot.topology().title(),
                snapshot.topology().supportUrl(),
                urls(snapshot.topology().origins(), ownToken(user, token)),
                user.name(),
                account,
                entries,
                AccountDetails.NONE,
                split,
                ProfileBranding.of(snapshot.topology().branding()));
    }

    /** Returns the user whose subscription URL ends in a token, which may be an imported one. */
    public Optional<Resource<UserSpec, UserStatus>> holderOf(Resources resources, String token) {
        return OldToken.parse(token)
                .flatMap(old -> old.user(resources, unsealer, time.instant()))
                .or(() -> TokenLookup.find(resources, token));
    }

    private Optional<Resource<UserSpec, UserStatus>> user(StoreView view, String token) {
        var user = holderOf(new Resources(view, decoded), token);
        user.filter(_ -> OldToken.parse(token).isPresent()).ifPresent(importedUrlUsed);
        return user;
    }

    private String ownToken(Resource<UserSpec, UserStatus> user, String given) {
        return OldToken.parse(given).isEmpty()
                ? given
                : unsealer.open(user.key().specRow(), user.spec().subscription());
    }

    private static ProfileUrls urls(LinkOrigins origins, String token) {
        return new ProfileUrls(
                url(origins.primary(), token),
                origins.stable(),
                origins.alternatives().stream()
                        .map(origin -> url(origin, token))
                        .toList());
    }

    private static String url(String origin, String token) {
        return origin + "/" + token;
    }

    private AccountSummary account(StoreView view, Resource<UserSpec, UserStatus> user, RoutingSnapshot snapshot) {
        return AccountSummary.of(
                user.spec(),
                UsageCounter.of(view, user.spec().number()),
                time.instant(),
                snapshot.topology().timeZone());
    }

    private record Line(String inbound, ProfileEntry.Server server) {}

    /**
     * Returns the server entries of the allowed routes. For each protocol and transport of a route, one live inbound is
     * chosen, and each of its addresses gets an entry.
     */
    private List<Line> lines(RoutingSnapshot snapshot, Resource<UserSpec, UserStatus> user, AccountSummary account) {
        UserSpec spec = user.spec();
        String secret = unsealer.open(user.key().specRow(), spec.credential());
        var taken = new UniqueEntryNames();
        var variables = new NameVariables(user.name(), account, time.instant());
        UnaryOperator<String> names = template -> taken.unique(variables.fill(template));
        List<Line> lines = new ArrayList<>();
        for (RoutePool pool : snapshot.topology().pools()) {
            if (spec.settings().routes().isEmpty() || spec.settings().routes().contains(pool.route())) {
                List<InboundCandidate> stacks = pool.stacks()
                        .flatMap(stack -> InboundSelector.of(stack, spec.number(), snapshot.busy()).stream())
                        .toList();
                boolean several = stacks.stream()
                                .mapToInt(stack -> stack.targets().size())
                                .sum()
                        > 1;
                String group = several ? names.apply(pool.name() + " (auto)") : "";
                stacks.stream()
                        .flatMap(chosen -> servers(chosen, names, secret, group).stream()
                                .map(server -> new Line(chosen.inbound(), server)))
                        .forEach(lines::add);
            }
        }
        return lines;
    }

    private static List<ProfileEntry.Server> servers(
            InboundCandidate chosen, UnaryOperator<String> names, String secret, String group) {
        String credential =
                UserCredentials.forInbound(UserCredentials.nodeKey(secret, chosen.node()), chosen.inbound());
        List<ProfileEntry.Server> servers = new ArrayList<>();
        InboundCandidate.Target first = chosen.targets().getFirst();
        VpnAccount account = first.endpoint().stack().account(credential);
        chosen.targets()
                .forEach(target -> servers.add(new ProfileEntry.Server(
                        names.apply(chosen.nameOf(target)), target.endpoint(), account, group)));
        chosen.ipv6()
                .ifPresent(host -> servers.add(new ProfileEntry.Server(
                        names.apply(chosen.nameOf(first) + " (IPv6)"),
                        first.endpoint().at(host),
                        account,
                        group)));
        return servers;
    }
}
