package dev.covey.master.vpn.split;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/** The last good download of a split list's sources, in the row {@code o/split-list/ID}. */
@StoredAt(DownloadedList.PREFIX)
record DownloadedList(DestinationSet destinations, int entries, int skippedLines) {

    static final String PREFIX = "o/split-list/";

    static Optional<DownloadedList> of(StoreView view, String list) {
        return view.get(PREFIX + list).map(row -> row.decode(DownloadedList.class));
    }
}
