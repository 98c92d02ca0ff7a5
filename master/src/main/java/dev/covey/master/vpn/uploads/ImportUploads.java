package dev.covey.master.vpn.uploads;

import dev.covey.model.FieldChecks;
import dev.covey.model.ProblemException;
import dev.covey.model.vpn.ImportReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the files of one upload on this master, and runs the importer on them. Thread-safe. Methods throw
 * {@link ProblemException} for an unknown upload, for a full disk, and for a change while the importer runs.
 */
public interface ImportUploads {
    /** Writes a part of a file. The first part under a new id replaces the previous upload. */
    void write(String id, String file, long offset, byte[] part);

    /** Starts the importer once {@code audit} has returned, and does not wait for it. */
    void start(String id, RunImportRequest request, Runnable audit);

    /** Returns the state of the last run, after waiting at most this long for its end. */
    ImportRunView await(String id, Duration timeout);

    /** Ends the importer if it runs, and deletes the files. What it has imported stays. */
    void delete(String id);

    /**
     * How to import the uploaded files.
     *
     * @param software The panel: marzban, pasarguard, remnawave or 3x-ui.
     * @param apply Whether to import. Otherwise the report is a plan.
     * @param name The panel's name in Covey; default: the software's.
     * @param nodes The workers that get the inbounds; default: those of the last import, or the only one.
     * @param urls Imported subscription URLs without their tokens; default: what the panel's settings say.
     * @param start Whether the inbounds and imported subscription URLs are on; default: on after a first import, and
     *     otherwise unchanged.
     * @param anyVersion Whether to read a version of the panel that Covey does not know.
     */
    record RunImportRequest(
            String software,
            boolean apply,
            Optional<String> name,
            Optional<List<String>> nodes,
            Optional<List<String>> urls,
            Optional<Boolean> start,
            Optional<Boolean> anyVersion) {
        public RunImportRequest {
            FieldChecks.that(
                    software.matches("marzban|pasarguard|remnawave|3x-ui"),
                    "software",
                    "marzban, pasarguard, remnawave or 3x-ui",
                    software);
            name.ifPresent(text -> FieldChecks.text("name", text, 1, 63));
            nodes.orElse(List.of()).forEach(node -> FieldChecks.name("nodes", node));
            urls.orElse(List.of()).forEach(url -> FieldChecks.text("urls", url, 1, 500));
        }
    }

    /**
     * The last run of the importer on an upload.
     *
     * @param report Present once it has ended well. It lists at most 5,000 users.
     * @param error Why it ended without a report; otherwise empty.
     */
    record ImportRunView(boolean running, Optional<ImportReport> report, String error) {}
}
