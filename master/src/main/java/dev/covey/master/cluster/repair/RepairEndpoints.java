package dev.covey.master.cluster.repair;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.runtime.store.StoreView;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** REST endpoints for unreadable rows. The active master answers, because it reads the most rows. Thread-safe. */
public record RepairEndpoints(CommandExecutor executor, StoreSealer seals) {

    private static final String TAG = "unreadable-rows";
    private static final String ROWS = ApiEndpoint.SELF + "/" + TAG;
    private static final String ROW = ROWS + "/{row}";

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.live(
                        ROWS,
                        AccessLevel.ADMIN,
                        EndpointDoc.lists(
                                TAG, "Lists up to 1,000 stored rows that cannot be decoded.", UnreadableRowView.class),
                        this::list),
                ApiEndpoint.live(
                        ROW,
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(TAG, "Returns the content of an unreadable row.", RowContentView.class),
                        this::show),
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        ROW,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Replaces the content of an unreadable row.")
                                .withRequest(EndpointDoc.Payload.of(ReplaceRowRequest.class))
                                .withoutPlan()
                                .with(QueryParameter.DESTROY_DATA),
                        call -> executor.finish(
                                call,
                                new RepairRow(
                                        row(call),
                                        Optional.of(call.body(ReplaceRowRequest.class)
                                                .content()),
                                        seals))),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ROW,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Deletes an unreadable row, whatever depends on it.")
                                .withoutPlan()
                                .with(QueryParameter.DESTROY_DATA),
                        call -> executor.finish(call, new RepairRow(row(call), Optional.empty(), seals))));
    }

    /** The row may be an account's, so a token needs the scope that covers accounts. */
    private static String row(ApiCall call) {
        call.caller().actor().require(TokenScope.Verb.UPDATE, CoreKinds.ADMIN.plural());
        return call.variable("row");
    }

    private ApiResponse list(ApiCall call) {
        ReadResult result = executor.reading(call);
        StoreView view = result.resources().view();
        List<UnreadableRowView> items = RepairRow.scan(result.resources()).stream()
                .map(fault -> new UnreadableRowView(
                        fault.row().key(),
                        KindCatalog.keyOfRow(fault.row().key()).flatMap(result.resources()::indexedName),
                        fault.reason()))
                .toList();
        return result.mark(ApiResponse.json(new ResourceList<>(ListHandler.select(call, items), view.revision())));
    }

    private ApiResponse show(ApiCall call) {
        ReadResult result = executor.reading(call);
        byte[] content = RepairRow.find(result.resources(), row(call)).row().value();
        return result.mark(ApiResponse.json(new RowContentView(new String(content, StandardCharsets.UTF_8))));
    }

    /**
     * A stored row that cannot be decoded.
     *
     * @param key Its key in the database, such as r/user/ID.
     * @param name The name of the resource that it belongs to.
     */
    record UnreadableRowView(String key, @OmittedIfEmpty Optional<String> name, String why) {}

    /**
     * What an unreadable row holds.
     *
     * @param content Its bytes as UTF-8 text. Secrets in it are encrypted.
     */
    record RowContentView(String content) {}

    /**
     * The request to repair a row.
     *
     * @param content The row's new JSON, as text.
     */
    record ReplaceRowRequest(String content) {}
}
