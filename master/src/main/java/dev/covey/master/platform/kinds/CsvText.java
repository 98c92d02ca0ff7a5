package dev.covey.master.platform.kinds;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.writer.CsvWriter;
import dev.covey.master.platform.http.HttpErrors;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads and writes CSV (RFC 4180) for spreadsheets. Text that they would run as a formula is written after an
 * apostrophe, which reading removes (OWASP, "CSV Injection"). Thread-safe.
 */
final class CsvText {

    /**
     * A reader that splits at semicolons or tabs does not see our quotes, so a cell may also begin within one of ours.
     */
    private static final String FORMULA = "(?:^%1$s(?='*[\\t\\r])|(?<=^|[;\\t\\r\\n])%1$s(?=['\" ]*[=+@-]))";

    private static final Pattern UNGUARDED = Pattern.compile(FORMULA.formatted(""));
    private static final Pattern GUARDED = Pattern.compile(FORMULA.formatted("'"));

    private CsvText() {}

    static String write(Stream<List<String>> rows) {
        StringWriter text = new StringWriter();
        try (CsvWriter csv = CsvWriter.builder().bufferSize(0).build(text)) {
            rows.forEach(row -> csv.writeRecord(row.stream()
                    .map(cell -> cell.isEmpty() ? cell : UNGUARDED.matcher(cell).replaceAll("'"))
                    .toList()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** Returns at most {@code limit} rows, also the empty ones, or refuses the text. */
    static List<List<String>> read(String text, char separator, int limit) {
        // Otherwise the rest of the file would become one cell.
        if (text.chars().filter(c -> c == '"').count() % 2 != 0) {
            throw HttpErrors.malformed("malformed_csv", "A quote is not closed.");
        }
        var reader = CsvReader.builder()
                .fieldSeparator(separator)
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .trimWhitespacesAroundQuotes(true);
        try (Stream<CsvRecord> records = reader.ofCsvRecord(text).stream()) {
            return records.limit(limit)
                    .map(row -> row.getFields().stream()
                            .map(cell -> GUARDED.matcher(cell).replaceAll(""))
                            .toList())
                    .toList();
        } catch (CsvParseException e) {
            throw HttpErrors.malformed("malformed_csv", "A quote is misplaced.");
        }
    }
}
