package dev.covey.master.vpn.users;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListFilter;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.vpn.users.UserKind.UserView;
import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the views of all users whom a caller sees. Thread-safe. */
public record UserLists(CommandExecutor executor, ListHandler lists) {

    private static final ListHandler.ListedKind USERS =
            new ListHandler.ListedKind(VpnKinds.USER, UserView.class, _ -> true);

    /**
     * How many users a filter selects.
     *
     * @param online How many of them have a connection.
     * @param states How many are in each state, if any is.
     */
    public record UserCounts(long total, long online, Map<String, Long> states) {}

    /** Returns them by name. */
    public Stream<UserView> all(Resources resources, CommandActor actor, ListFilter filter) {
        return lists.matching(new ViewContext(resources, executor.live()), USERS, actor, filter)
                .map(UserView.class::cast);
    }

    /** Returns the endpoint that counts them. */
    public ApiEndpoint counts() {
        return ApiEndpoint.live(
                ApiEndpoint.SELF + "/user-counts",
                AccessLevel.VIEWER,
                EndpointDoc.reads("users", "Counts users, in all and by state.", UserCounts.class)
                        .with(ListFilter.PARAMETER)
                        .forResellers(),
                call -> {
                    ReadResult result = executor.reading(call);
                    List<UserView> users = all(
                                    result.resources(), call.caller().actor(), ListFilter.of(call, UserView.class))
                            .toList();
                    Map<String, Long> states = new HashMap<>();
                    users.stream()
                            .collect(Collectors.groupingBy(user -> user.status().state(), Collectors.counting()))
                            .forEach((state, count) -> states.put(EnumNames.of(state), count));
                    long online =
                            users.stream().filter(user -> user.online() > 0).count();
                    return result.mark(ApiResponse.json(new UserCounts(users.size(), online, states)));
                });
    }
}
