package dev.covey.e2e.acceptance.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A row of a document that compares commands: what others type, and what is typed here.
 *
 * @param commands of Covey that are to be run; none if another test shows them
 * @param shownBy the test that shows what cannot be run here
 */
record ComparisonRow(List<String> commands, List<String> shownBy) {

    private static final Pattern SPAN = Pattern.compile("`(covey [^`]*)`");
    private static final Pattern SHOWN = Pattern.compile("<!-- shown by (\\w+) -->");
    private static final int CELLS = 4;

    /** The rows of a document that name a command of Covey. */
    static List<ComparisonRow> of(Path document) throws IOException {
        List<ComparisonRow> rows = new ArrayList<>();
        for (String line : Files.readAllLines(document)) {
            String[] cells = line.split("\\|", CELLS);
            if (line.startsWith("|") && cells.length == CELLS && cells[2].contains("`covey ")) {
                List<String> shownBy = all(SHOWN, cells[2]);
                List<String> commands = all(SPAN, cells[2]);
                rows.add(new ComparisonRow(shownBy.isEmpty() ? commands : List.of(), shownBy));
            }
        }
        return rows;
    }

    private static List<String> all(Pattern pattern, String text) {
        List<String> found = new ArrayList<>();
        Matcher matcher = pattern.matcher(text);
        while (matcher.find()) {
            found.add(matcher.group(1));
        }
        return found;
    }
}
