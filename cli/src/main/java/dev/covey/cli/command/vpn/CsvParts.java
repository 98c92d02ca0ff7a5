package dev.covey.cli.command.vpn;

import dev.covey.cli.api.Api;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts a CSV file between its rows into bulk requests, each under the names of the columns. The master reads them. */
final class CsvParts {

    /** The line with the column of names, which may be below a title. */
    private static final Pattern HEADER = Pattern.compile("(?im)^(.*[,;\\t])?[\\h\"\\uFEFF]*name[\\h\"]*([,;\\t]|$)");

    private static final int MAX_TITLE_CHARS = 4096;
    private static final int MAX_ROWS = 2000;
    private static final int MAX_CHARS = 400_000;

    private CsvParts() {}

    static List<Api.BulkRequest> of(String file) {
        Matcher header = HEADER.matcher(file).region(0, Math.min(file.length(), MAX_TITLE_CHARS));
        int headerEnd = rowEnd(file, header.find() ? header.start() : 0);
        List<Api.BulkRequest> parts = new ArrayList<>();
        int at = headerEnd;
        int rows = 0;
        do {
            int start = at;
            int before = rows;
            for (; at < file.length() && rows - before < MAX_ROWS && at - start < MAX_CHARS; rows++) {
                at = rowEnd(file, at);
            }
            parts.add(new Api.BulkRequest()
                    .action("csv")
                    .csv(file.substring(0, headerEnd) + file.substring(start, at))
                    .rowsBefore(before));
        } while (at < file.length());
        return parts;
    }

    /** A row that is too long for a request has an unclosed quote, which the master reports from its beginning. */
    private static int rowEnd(String file, int start) {
        boolean quoted = false;
        int limit = Math.min(file.length(), start + MAX_CHARS);
        for (int at = start; at < limit; at++) {
            char c = file.charAt(at);
            quoted ^= c == '"';
            if (!quoted && (c == '\n' || (c == '\r' && !file.startsWith("\n", at + 1)))) {
                return at + 1;
            }
        }
        return limit;
    }
}
