package dev.covey.cli.command;

import dev.covey.cli.output.TextTable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select and order the rows of a list. */
public final class ListOptions {

    @Option(names = "--search", paramLabel = "TEXT", description = "List only those whose name contains this text.")
    @Nullable
    String search;

    @Option(
            names = "--filter",
            paramLabel = "FILTER",
            description =
                    "List only those whose fields match, such as 'labels.plan=trial,createdAt<2031-01-31'. '-o json' shows the fields.")
    @Nullable
    String filter;

    @Option(names = "--sort", paramLabel = "FIELD", description = "Sort by a field; --sort=-FIELD reverses the order.")
    @Nullable
    String sort;

    /** Returns the query for the first page, or for the one with the token {@code next}. */
    public String query(@Nullable String next) {
        return (ApiRequests.query("q", search)
                        + ApiRequests.query("filter", filter)
                        + ApiRequests.query("sort", sort)
                        + ApiRequests.query("continue", next))
                .replaceAll("(?<=.)\\?", "&");
    }

    /** Prints the selected resources of a collection, such as {@code users}. */
    public void print(GlobalOptions options, String collection, TextTable<?> table) {
        print(options, collection, table, "There are no %s.".formatted(collection));
    }

    /** Prints the selected resources of a collection, or a sentence if it has none at all. */
    public void print(GlobalOptions options, String collection, TextTable<?> table, String whenEmpty) {
        String query = query(null);
        options.output()
                .list(
                        options.client().list(ApiRequests.of(collection) + query),
                        table,
                        search == null && filter == null ? whenEmpty : "Nothing matches.");
    }
}
