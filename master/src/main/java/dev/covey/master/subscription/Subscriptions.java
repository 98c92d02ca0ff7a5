package dev.covey.master.subscription;

import dev.covey.master.dispatch.Opener;
import dev.covey.master.rows.Counter;
import dev.covey.master.subscription.choice.Board;
import dev.covey.master.subscription.choice.Boards;
import dev.covey.master.subscription.choice.Choice;
import dev.covey.master.subscription.choice.LinkOrigins;
import dev.covey.master.subscription.choice.Pool;
import dev.covey.master.subscription.format.Format;
import dev.covey.master.subscription.format.ShareLinks;
import dev.covey.master.subscription.format.Wish;
import dev.covey.master.subscription.page.Page;
import dev.covey.master.subscription.profile.Account;
import dev.covey.master.subscription.profile.Entry;
import dev.covey.master.subscription.profile.Entry.Notice;
import dev.covey.master.subscription.profile.Names;
import dev.covey.master.subscription.profile.Profile;
import dev.covey.master.subscription.profile.ProfileUrls;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.UserSpec;
import dev.covey.model.UserStatus;
import dev.covey.runtime.store.StoreView;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves users' subscriptions. Safe from any thread; never waits for anything. */
public final class Subscriptions {

    private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);

    private final Supplier<StoreView> views;
    private final Opener opener;
    private final InstantSource time;
    private final Boards boards;

    /**
     * Creates the service.
     *
     * @param views supplies this master's latest store view
     * @param time cluster time
     */
    public Subscriptions(Supplier<StoreView> views, Opener opener, InstantSource time, Boards boards) {
        this.views = views;
        this.opener = opener;
        this.time = time;
        this.boards = boards;
    }

    /** Answers GET; for HEAD the caller leaves out the body. */
    public Answer answer(SubscriptionRequest request) {
        try {
            return find(views.get(), request.token())
                    .map(profile -> render(request, profile))
                    .orElseGet(Answer::notFound);
        } catch (ProblemException e) {
            return Answer.refusal(
                    503, "This subscription is temporarily unavailable. Contact support.");
        }
    }

    /**
     * Returns the profile that a token opens in a view.
     *
     * @throws ProblemException if the user's secrets cannot be opened
     */
    public Optional<Profile> find(StoreView view, String token) {
        Optional<Resource<UserSpec, UserStatus>> user = Directory.find(view, token);
        try {
            return user.map(found -> profile(view, found, token));
        } catch (ProblemException e) {
            LOG.error(
                    "subscription of user {}: {}", user.orElseThrow().id(), e.problem().message());
            throw e;
        }
    }

    /**
     * The links of a user, for administrators: also those of a user who may not use them now.
     *
     * @throws ProblemException if the user's secrets cannot be opened
     */
    public UserLinks links(Resource<UserSpec, UserStatus> user) {
        Board board = boards.at(views.get());
        String row = user.key().specRow();
        String token = opener.open(row, user.spec().subscription());
        List<UserLinks.Link> links =
                lines(board, user).stream()
                        .map(
                                line ->
                                        new UserLinks.Link(
                                                line.route(),
                                                line.server().name(),
                                                ShareLinks.link(line.server())))
                        .toList();
        return new UserLinks(url(board.topology().origins().primary(), token), links);
    }

    /** Writes a profile in the format that a request asks for. */
    public static Answer render(SubscriptionRequest request, Profile profile) {
        Optional<Wish> wish = Wish.of(request.format(), request.accept(), request.userAgent());
        if (wish.isEmpty()) {
            String words = Format.words() + ", " + Wish.PAGE;
            return Answer.refusal(400, "Expected format to be one of " + words + ".");
        }
        return switch (wish.get()) {
            case Wish.Page _ -> Answers.page(profile, Page.html(profile));
            case Wish.File(Format format) -> Answers.file(profile, format, request);
        };
    }

    private Profile profile(StoreView view, Resource<UserSpec, UserStatus> user, String token) {
        Board board = boards.at(view);
        Counter counter = Counter.of(view, user.spec().number());
        Account account = Account.of(user.spec(), counter, time.instant());
        List<Entry> entries = entries(board, user, account);
        return new Profile(
                board.topology().title(),
                board.topology().supportUrl(),
                urls(board.topology().origins(), token, entries),
                user.name(),
                account,
                entries);
    }

    private static ProfileUrls urls(LinkOrigins origins, String token, List<Entry> entries) {
        List<String> hosts = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry instanceof Entry.Server server) {
                hosts.add(server.target().host());
            }
        }
        return new ProfileUrls(
                url(origins.primary(), token),
                origins.stable(),
                origins.alternatives(hosts).stream().map(origin -> url(origin, token)).toList());
    }

    private static String url(String origin, String token) {
        return origin + "/sub/" + token;
    }

    private List<Entry> entries(Board board, Resource<UserSpec, UserStatus> user, Account account) {
        Optional<Notice> notice = Notices.of(account);
        if (notice.isPresent()) {
            return List.of(notice.get());
        }
        List<Line> lines = lines(board, user);
        return lines.isEmpty()
                ? List.of(Notices.NOWHERE)
                : lines.stream().<Entry>map(Line::server).toList();
    }

    private record Line(String route, Entry.Server server) {}

    /** Returns one entry for each allowed route that has a live inbound. */
    private List<Line> lines(Board board, Resource<UserSpec, UserStatus> user) {
        UserSpec spec = user.spec();
        String credential = opener.open(user.key().specRow(), spec.credential());
        Names names = new Names();
        List<Line> lines = new ArrayList<>();
        for (Pool pool : board.topology().pools()) {
            if (spec.routes().isEmpty() || spec.routes().contains(pool.route())) {
                Choice.of(pool, spec.number(), board.busy())
                        .map(c -> new Entry.Server(names.unique(c.name()), c.target(), credential))
                        .ifPresent(server -> lines.add(new Line(pool.name(), server)));
            }
        }
        return lines;
    }
}
