package dev.covey.master.vpn.split;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Key;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ValueFormat;
import dev.covey.model.vpn.SplitListSpec;
import dev.covey.model.vpn.SplitListStatus;
import dev.covey.model.vpn.VpnKinds;

/** Split lists, the destinations to which routes and inbounds refer for split tunnelling. */
public final class SplitListKind {

    private SplitListKind() {}

    /** Returns the declaration. */
    public static ResourceKind<SplitListSpec, SplitListStatus> declare() {
        return ResourceKind.of(VpnKinds.SPLIT_LIST, SplitListView.class, SplitListView::of)
                .settings(ResourceSettings.of(SplitListSpec.class).check((_, change) -> checkCount(change)))
                .afterCreation("Use it with: covey route update ROUTE --split except --split-list %s")
                .delete("Deletes a split list that no route, inbound or exit uses.")
                .action(
                        new Verb("refresh", "Downloads a split list's sources now.", "is being refreshed", "", false),
                        SplitListKind::refresh)
                .columns(
                        "Manages lists of destinations for split tunnelling.",
                        Column.of("Entries", "entries"),
                        Column.of("Countries", "countries"),
                        Column.of("Downloaded", "status.downloadedAt", ValueFormat.DATE),
                        Column.of("Error", "status.error"),
                        Column.of("Skipped lines", "status.skippedLines").detail());
    }

    /**
     * A split list as the API returns it.
     *
     * @param entries The number of its own and its downloaded entries.
     */
    public record SplitListView(
            @FlattenedFields ResourceHeader header,
            @FlattenedFields SplitListSpec spec,
            int entries,
            SplitListStatus status) {

        /** Builds the view of a stored resource. */
        public static SplitListView of(Resource<?, ?> resource, SplitListSpec spec, ViewContext context) {
            SplitListStatus status =
                    resource.status().map(SplitListStatus.class::cast).orElse(SplitListStatus.NONE);
            return new SplitListView(
                    ResourceHeader.of(resource, context),
                    spec,
                    spec.domains().size() + spec.networks().size() + status.entries(),
                    status);
        }
    }

    private static void checkCount(ResourceChange change) {
        var ids = change.resources().view().ids(VpnKinds.SPLIT_LIST);
        if (ids.size() >= SplitListSpec.MAX_LISTS && !ids.contains(change.key().id())) {
            throw new ProblemException(new Problem.LimitReached(
                    "too_many_split_lists",
                    "A cluster can have %d split lists. Delete one first.".formatted(SplitListSpec.MAX_LISTS)));
        }
        change.builder().expectUnchanged(Key.specPrefix(VpnKinds.SPLIT_LIST));
    }

    /** The controller downloads the sources for every new generation. */
    private static CommandPlan refresh(Resource<SplitListSpec, SplitListStatus> list, ResourceChange change) {
        change.builder().update(list, list.spec());
        return change.plan("name " + list.name());
    }
}
