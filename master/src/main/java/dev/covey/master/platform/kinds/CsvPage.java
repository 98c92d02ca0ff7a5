package dev.covey.master.platform.kinds;

import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A page of a list as CSV. The texts of all pages, one after another, make the file.
 *
 * @param csv Its rows. The first page starts with the names of the columns.
 * @param next The value of 'continue' for the next page, if there is one.
 */
record CsvPage(String csv, @OmittedIfEmpty Optional<String> next) {

    static CsvPage of(SettingsTable table, ListHandler.Page page) {
        if (page.views().hasOmitted()) {
            throw new ProblemException(new Problem.Conflict(
                    "unreadable_row", "The file would lack an item whose row is unreadable. See 'covey repair list'."));
        }
        Stream<List<String>> header = page.first() ? Stream.of(table.columns()) : Stream.empty();
        return new CsvPage(
                CsvText.write(Stream.concat(
                        header,
                        page.items().stream()
                                .map(view -> table.row(view, page.views().resources())))),
                page.next());
    }
}
