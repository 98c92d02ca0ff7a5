package dev.covey.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The first table in a command's output.
 *
 * @param headings none if the output has no table
 * @param emptyColumns the headings of the columns that have a value in no row
 */
public record PrintedTable(List<String> headings, List<String> emptyColumns) {
    private static final Pattern HEADINGS = Pattern.compile("[A-Z][A-Z/ -]*  [A-Z][A-Z0-9/ -]*");
    private static final Pattern HEADING = Pattern.compile("\\S+( \\S+)*");

    public static PrintedTable in(String output) {
        List<String> lines = output.lines()
                .dropWhile(HEADINGS.asMatchPredicate().negate())
                .takeWhile(line -> !line.isEmpty())
                .toList();
        List<MatchResult> headings = HEADING.matcher(lines.isEmpty() ? "" : lines.getFirst())
                .results()
                .toList();
        return new PrintedTable(
                headings.stream().map(MatchResult::group).toList(),
                headings.stream()
                        .filter(heading -> lines.stream().skip(1).noneMatch(row -> hasValue(row, heading.start())))
                        .map(MatchResult::group)
                        .toList());
    }

    private static boolean hasValue(String row, int position) {
        return row.length() > position && row.charAt(position) != ' ';
    }

    /** Fails unless the output has a table in which every column has a value. */
    public static void assertFilled(String output) {
        PrintedTable table = in(output);
        assertThat(table.headings()).as(output).isNotEmpty();
        assertThat(table.emptyColumns()).as(output).isEmpty();
    }
}
