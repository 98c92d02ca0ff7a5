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
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts the enabled users at each address. Its cost grows with the number of users. Pure and thread-safe. */
public final class AddressUsers {

    private static final Duration RECENTLY = Duration.ofDays(7);

    /** Users choose the host names in their requests. */
    private static final int MAX_LISTED = 100;

    /**
     * An address at which users last fetched their subscriptions.
     *
     * @param url Their subscription URLs without the token.
     * @param nodeNames The nodes that have answered there.
     * @param users The enabled users whose last request came there.
     * @param recentUsers Those of them whose request came within the last week.
     */
    record SubscriptionAddressView(String url, List<String> nodeNames, int users, long recentUsers) {}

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
        Instant since = context.live().time().instant().minus(RECENTLY);
        return new SubscriptionAddressesView(byUrl(context.resources()).entrySet().stream()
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
                                .filter(fetch -> fetch.at().isAfter(since))
                                .count()))
                .sorted(Comparator.comparingInt(SubscriptionAddressView::users)
                        .reversed()
                        .thenComparing(SubscriptionAddressView::url))
                .limit(MAX_LISTED)
                .toList());
    }

    /** Returns the last requests of the enabled users by their URLs. */
    static Map<String, List<LastFetch>> byUrl(Resources resources) {
        return resources.view().list(LastFetch.PREFIX).stream()
                .filter(row -> resources
                        .getIfReadable(VpnKinds.USER, row.key().substring(LastFetch.PREFIX.length()))
                        .filter(user -> user.spec().settings().enabled())
                        .isPresent())
                .map(row -> row.decode(LastFetch.class))
                .collect(Collectors.groupingBy(fetch -> fetch.address().url()));
    }
}
