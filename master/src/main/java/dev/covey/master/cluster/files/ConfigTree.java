package dev.covey.master.cluster.files;

import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.Key;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigProtocol;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the configuration files in one view of the store. Thread-safe. */
public record ConfigTree(StoreView view) {
    /** Every change to files or rules rewrites this row, so one condition on it guards them all. */
    static final String HEAD = "files/head";

    static final String RULES = "files/rules";

    /** The prefix of the rows that hold a {@link ConfigEntry}, followed by its path. */
    public static final String ENTRIES = "files/entry/";

    /** Followed by a digest. */
    static final String CONTENTS = "files/content/";

    /** Followed by a digest. */
    static final String REFERENCES = "files/references/";

    /** Followed by the version and path of a change. */
    static final String HISTORY = "files/history/";

    /** Followed by a node id. */
    static final String RESULTS = "files/result/";

    private static final int VERSION_END = HISTORY.length() + 16;

    /**
     * The totals of the tree.
     *
     * @param floor the history names every path that changed after this version
     * @param historyBytes the size of the contents that only old versions refer to
     */
    @StoredAt(HEAD)
    record Head(long version, long floor, int entries, long usedBytes, long historyBytes) {}

    /** A history row: the entry that a change replaced and, for a deletion, its marker. */
    @StoredAt(HISTORY)
    record Superseded(List<ConfigEntry> entries) {}

    /**
     * Returns a number that changes whenever a node has to synchronize: with the files, the rules or the node's roles
     * and labels. It is 0 while the feature is unused.
     */
    public long revisionFor(String node) {
        long files = revision(HEAD);
        return files == 0 ? 0 : Math.max(files, revision(new Key(CoreKinds.NODE, node).specRow()));
    }

    /** Returns the size of the current files. */
    public long usedBytes() {
        return head().usedBytes();
    }

    long revision(String key) {
        return view.get(key).map(StoreRow::modRevision).orElse(0L);
    }

    <T> Optional<T> read(String key, Class<T> type) {
        return view.get(key).map(row -> row.decode(type));
    }

    Head head() {
        return read(HEAD, Head.class).orElse(new Head(0, 0, 0, 0, 0));
    }

    ConfigPolicy policy() {
        return read(RULES, ConfigPolicy.class).orElse(new ConfigPolicy(List.of()));
    }

    Optional<ConfigEntry> entry(String path) {
        return read(ENTRIES + path, ConfigEntry.class);
    }

    ConfigEntry require(String path) {
        return entry(path).orElseThrow(() -> missing("configuration file or directory '" + path + "'"));
    }

    /** Returns the entries whose paths start with a prefix, parents first. */
    Stream<ConfigEntry> entries(String prefix) {
        return view.list(ENTRIES + prefix).stream().map(row -> row.decode(ConfigEntry.class));
    }

    Stream<String> paths() {
        return view.list(ENTRIES).stream().map(row -> row.key().substring(ENTRIES.length()));
    }

    Stream<String> pathsChangedAfter(long version) {
        return view.list(HISTORY, historyKey(version + 1, ""), Integer.MAX_VALUE).stream()
                .map(ConfigTree::pathOf)
                .distinct();
    }

    /** Returns the retained versions of a path, newest first. */
    List<ConfigEntry> history(String path) {
        Stream<ConfigEntry> old = view.list(HISTORY).stream()
                .filter(row -> pathOf(row).equals(path))
                .flatMap(row -> row.decode(Superseded.class).entries().stream());
        return Stream.concat(old, entry(path).stream()).toList().reversed();
    }

    /** Returns one version of a regular file. */
    ConfigEntry file(String path, long version) {
        return entry(path)
                .filter(entry -> entry.version() == version)
                .or(() -> history(path).stream()
                        .filter(entry -> entry.version() == version)
                        .findFirst())
                .filter(ConfigEntry::hasContent)
                .orElseThrow(() -> missing("file '%s' with version %d".formatted(path, version)));
    }

    /** Returns the newest version whose content differs from the current one. */
    ConfigEntry previous(String path) {
        String current = entry(path).map(ConfigEntry::digest).orElse("");
        return history(path).stream()
                .filter(entry -> entry.hasContent() && !entry.digest().equals(current))
                .findFirst()
                .orElseThrow(() -> missing("earlier content of '" + path + "'"));
    }

    List<ConfigProtocol.HookResult> results(String node) {
        return read(RESULTS + node, ConfigProtocol.Report.class)
                .map(ConfigProtocol.Report::results)
                .orElse(List.of());
    }

    static String historyKey(long version, String path) {
        return HISTORY + HexFormat.of().toHexDigits(version) + "/" + path;
    }

    static String pathOf(StoreRow history) {
        return history.key().substring(VERSION_END + 1);
    }

    static long versionOf(StoreRow history) {
        return HexFormat.fromHexDigitsToLong(history.key(), HISTORY.length(), VERSION_END);
    }

    static ProblemException missing(String what) {
        return HttpErrors.notFound("There is no " + what + ".");
    }
}
