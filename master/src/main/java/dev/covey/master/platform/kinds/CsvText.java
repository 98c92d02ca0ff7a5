package dev.covey.master.platform.kinds;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.writer.CsvWriter;
import dev.covey.master.platform.http.HttpErrors;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads and writes CSV (RFC 4180) for spreadsheets. A cell that they would run as a formula is written after an
 * apostrophe, which reading removes (OWASP, "CSV Injection"). Thread-safe.
 */
final class CsvText {

    private static final String FORMULA = "(?='*[=+@\t\r-])";
    private static final Pattern UNGUARDED = Pattern.compile("^" + FORMULA);
    private static final Pattern GUARDED = Pattern.compile("^'" + FORMULA);

    private CsvText() {}

    static String write(Stream<List<String>> rows) {
        StringWriter text = new StringWriter();
        try (CsvWriter csv = CsvWriter.builder().bufferSize(0).build(text)) {
            rows.forEach(row -> csv.writeRecord(row.stream()
                    .map(cell -> UNGUARDED.matcher(cell).replaceFirst("'"))
                    .toList()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** Returns at most {@code limit} rows, all of the same length, or refuses the text. */
    static List<List<String>> read(String text, char separator, int limit, int rowsBefore) {
        List<List<String>> rows = new ArrayList<>();
        try (Stream<CsvRecord> records = CsvReader.builder().fieldSeparator(separator).ofCsvRecord(text).stream()) {
            records.limit(limit)
                    .forEach(row -> rows.add(row.getFields().stream()
                            .map(cell -> GUARDED.matcher(cell).replaceFirst(""))
                            .toList()));
        } catch (CsvParseException e) {
            throw HttpErrors.malformed(
                    "malformed_csv",
                    "Row %d has a misplaced quote, or another number of cells than the first row."
                            .formatted(rowsBefore + rows.size() + 1));
        }
        // Otherwise the rest of the file would become one cell.
        if (text.chars().filter(c -> c == '"').count() % 2 != 0) {
            throw HttpErrors.malformed("malformed_csv", "A quote is not closed.");
        }
        return rows;
    }
}
