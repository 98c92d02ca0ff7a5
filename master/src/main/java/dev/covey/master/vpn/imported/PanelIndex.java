package dev.covey.master.vpn.imported;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.PanelSpec;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a panel's users by their id in the panel, their imported subscription URLs and their secrets. Rows are named by
 * keyed digests, because a panel's tokens and passwords can be short. Entries stay until the panel is deleted, so
 * callers check what they find against the user. For one thread.
 */
final class PanelIndex {
    private static final int DIGEST_BYTES = 12;

    private final Resources resources;
    private final String panel;
    private final byte[] key;

    PanelIndex(Resources resources, Resource<PanelSpec, ?> panel, SecretUnsealer unsealer) {
        this.resources = resources;
        this.panel = panel.id();
        this.key = Json.utf8(unsealer.open(panel.key().specRow(), panel.spec().indexKey()));
    }

    /** Returns the prefix of all rows that go with a panel. */
    static String prefix(String panel) {
        return "x/panel/" + panel + "/";
    }

    /** Returns the row that holds the id of the user who has an id in the panel, even after the user's deletion. */
    static String userRow(String panel, String idInPanel) {
        return prefix(panel) + "u/" + digest(Json.utf8(idInPanel));
    }

    /** Returns the users who were imported from a panel. */
    static Stream<Resource<UserSpec, UserStatus>> users(Resources resources, String panel) {
        return resources.view().list(prefix(panel) + "u/").stream()
                .flatMap(row -> resources.get(VpnKinds.USER, text(row)).stream())
                .filter(user -> user.spec().imported().isPresent());
    }

    /** Returns the key of the row that exists if a route has secrets of the panel. */
    static String routeRow(String panel, String route) {
        return prefix(panel) + "r/" + route;
    }

    static String text(StoreRow row) {
        return new String(row.value(), StandardCharsets.UTF_8);
    }

    /** Returns 16 characters that stand for the parts. */
    static String digest(byte[]... parts) {
        return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(Sha256Digests.sha256(parts), DIGEST_BYTES));
    }

    /** Returns the users who have or had a term. */
    List<Resource<UserSpec, UserStatus>> find(String term) {
        return resources.view().get(row(term)).stream()
                .flatMap(row -> Stream.of(text(row).split(" ", -1)))
                .flatMap(id -> resources.get(VpnKinds.USER, id).stream())
                .toList();
    }

    /** Returns the change that lists a user under a term, beside other users. */
    RowMutation.Put put(String term, String user, List<Resource<UserSpec, UserStatus>> others) {
        return new RowMutation.Put(
                row(term),
                Json.utf8(Stream.concat(others.stream().map(Resource::id), Stream.of(user))
                        .collect(Collectors.joining(" "))));
    }

    private String row(String term) {
        return prefix(panel) + "t/" + digest(key, Json.utf8(term));
    }
}
