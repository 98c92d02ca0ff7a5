package dev.covey.master.vpn.addresses;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Counts the enabled users at each address. Its cost grows with the number of users. Pure and thread-safe. */
public final class AddressUsers {

    /** Users choose the host names in their requests. */
    private static final int MAX_LISTED = 100;

    /**
     * An address at which users fetch their subscriptions.
     *
     * @param url Their subscription URLs without the token.
     * @param nodeNames The nodes that have answered there.
     * @param users The enabled users whose last request came there, or any in the last week, or who were given this URL
     *     and have made none.
     * @param recentUsers Those of them with a request there in the last week.
     * @param waitingUsers Those of them who have made no request yet.
     */
    record SubscriptionAddressView(
            String url, List<String> nodeNames, int users, long recentUsers, long waitingUsers) {}

    /** One user at an address. */
    record AddressUser(FetchAddress address, Optional<Instant> fetchedAt) {}

    /** The addresses with the most users. */
    record SubscriptionAddressesView(List<SubscriptionAddressView> items) {}

    private AddressUsers() {}

    /** Returns the endpoint that lists the addresses. */
    public static ApiEndpoint endpoint(CommandExecutor executor) {
        return ApiEndpoint.reads(
                ApiEndpoint.SELF + "/subscription-addresses",
                AccessLevel.VIEWER,
                EndpointDoc.reads(
                        "users",
                        "Lists the addresses at which users last fetched their subscriptions.",
                        SubscriptionAddressesView.class),
                call -> {
                    var result = executor.reading(call);
                    return result.mark(ApiResponse.json(view(new ViewContext(result, executor.live()))));
                });
    }

    private static SubscriptionAddressesView view(ViewContext context) {
        Instant now = context.live().time().instant();
        return new SubscriptionAddressesView(byUrl(context.resources(), now).entrySet().stream()
                .map(each -> new SubscriptionAddressView(
                        each.getKey(),
                        each.getValue().stream()
                                .map(fetch -> fetch.address().node())
                                .distinct()
                                .map(node -> context.name(CoreKinds.NODE, node))
                                .filter(name -> !name.isEmpty())
                                .sorted()
                                .toList(),
                        each.getValue().size(),
                        each.getValue().stream()
                                .flatMap(user -> user.fetchedAt().stream())
                                .filter(now.minus(LastFetch.RECENTLY)::isBefore)
                                .count(),
                        waiting(each.getValue())))
                .sorted(Comparator.comparingInt(SubscriptionAddressView::users)
                        .reversed()
                        .thenComparing(SubscriptionAddressView::url))
                .limit(MAX_LISTED)
                .toList());
    }

    static long waiting(List<AddressUser> users) {
        return users.stream().filter(user -> user.fetchedAt().isEmpty()).count();
    }

    /** Returns the enabled users by each URL that they depend on. */
    static Map<String, List<AddressUser>> byUrl(Resources resources, Instant now) {
        return resources.view().list(LastFetch.PREFIX).stream()
                .filter(row -> resources
                        .getIfReadable(VpnKinds.USER, row.key().substring(LastFetch.PREFIX.length()))
                        .filter(user -> user.spec().settings().enabled())
                        .isPresent())
                .map(row -> row.decode(LastFetch.class))
                .flatMap(last -> last.uses(now)
                        .map(use -> new AddressUser(
                                use.address(), Optional.of(use.at()).filter(_ -> last.isFetched()))))
                .collect(Collectors.groupingBy(fetch -> fetch.address().url()));
    }
}
