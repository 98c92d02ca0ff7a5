package dev.covey.importer;

import dev.covey.cli.output.CellFormatter;
import dev.covey.model.PluralForms;
import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.ImportReport;
import dev.covey.model.vpn.ImportReport.ImportItem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Renders an import's report for a terminal. The totals come last, where they stay visible. */
public final class ImportReportText {
    private ImportReportText() {}

    /** Returns the lines, without control characters. A plan lists every user, and a result those with a note. */
    public static List<String> lines(ImportReport report) {
        List<String> lines = new ArrayList<>();
        section(
                lines,
                "Users:",
                report.users().stream()
                        .filter(user -> report.planned() || !user.notes().isEmpty())
                        .sorted(Comparator.comparing(user -> !user.notes().isEmpty()))
                        .flatMap(user -> item(user, "was ")));
        section(lines, "Inbounds:", report.inbounds().stream().flatMap(inbound -> item(inbound, "")));
        section(lines, "Imported subscription URLs:", report.urls().stream());
        section(lines, "Files that were read:", report.files().stream());
        section(lines, "What changes:", findings(report, false));
        section(lines, "What cannot come:", findings(report, true));
        var totals = report.totals();
        long noted = report.inbounds().stream()
                .filter(inbound -> !inbound.notes().isEmpty())
                .count();
        if (noted > 0) {
            lines.add("%s with changes or losses: see above.".formatted(PluralForms.count(noted, "inbound")));
        }
        lines.add("%s: %d as they are, %d with changes, %d with losses."
                .formatted(
                        PluralForms.count(report.users().size(), "user"),
                        totals.asTheyAre(),
                        totals.changed(),
                        totals.incomplete()));
        lines.add("%d new, %d updated, %d refused.".formatted(totals.created(), totals.updated(), totals.refused()));
        return lines;
    }

    private static Stream<String> item(ImportItem item, String beforeDetail) {
        String head = "%-9s  %s%s"
                .formatted(
                        EnumNames.of(item.outcome()),
                        item.name(),
                        item.detail().isEmpty() ? "" : ": " + beforeDetail + item.detail());
        return Stream.concat(Stream.of(head), item.notes().stream().map(note -> " ".repeat(13) + note));
    }

    private static Stream<String> findings(ImportReport report, boolean lost) {
        return report.notes().stream()
                .filter(note -> note.lost() == lost)
                .map(note -> (note.users() == 0 ? "" : PluralForms.count(note.users(), "user") + ": ") + note.text());
    }

    private static void section(List<String> lines, String heading, Stream<String> content) {
        List<String> body = content.map(line -> "  " + CellFormatter.safe(line).replace('\n', '?'))
                .toList();
        if (!body.isEmpty()) {
            lines.add(heading);
            lines.addAll(body);
            lines.add("");
        }
    }
}
