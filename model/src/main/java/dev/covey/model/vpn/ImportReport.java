package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import java.util.List;

/**
 * What an import from another panel did, or would do. It holds no secret.
 *
 * @param name The panel's name in Covey.
 * @param planned Whether it is only a plan, so that nothing was changed.
 * @param started Whether the inbounds and imported subscription URLs are switched on.
 * @param urls Where imported subscription URLs are answered.
 * @param files Every file that was read.
 * @param notes What differs from the panel, apart from the inbounds' notes.
 * @param users Those with notes first.
 */
@Copyable
public record ImportReport(
        String name,
        boolean planned,
        boolean started,
        List<String> urls,
        List<String> files,
        ImportTotals totals,
        List<ImportFinding> notes,
        List<ImportItem> inbounds,
        List<ImportItem> users)
        implements ImportReportBuilder.With {

    /** What happens to a user or an inbound. A skipped one cannot come; a refused one can, once its cause is gone. */
    public enum ImportOutcome {
        NEW,
        UPDATED,
        UNCHANGED,
        SKIPPED,
        REFUSED
    }

    /**
     * The numbers of users.
     *
     * @param asTheyAre Those without a note.
     * @param changed Those of whom everything comes over, but some of it in another form.
     * @param incomplete Those who lose something, or do not come.
     */
    public record ImportTotals(
            long asTheyAre, long changed, long incomplete, long created, long updated, long refused) {}

    /**
     * One difference from the panel.
     *
     * @param lost Whether something cannot come over, as opposed to coming in another form.
     * @param users How many users it concerns; 0 if it is not about single users.
     */
    public record ImportFinding(boolean lost, String text, long users) {}

    /**
     * One user or inbound.
     *
     * @param name Its name in Covey.
     * @param detail An inbound's protocol, port and worker, or the former name of a renamed user.
     */
    public record ImportItem(String name, String detail, ImportOutcome outcome, List<String> notes) {}

    /** Returns whether the cluster refused a user or an inbound. */
    public boolean hasRefusals() {
        return totals.refused() > 0
                || inbounds.stream().anyMatch(inbound -> inbound.outcome() == ImportOutcome.REFUSED);
    }

    /** Returns a copy that lists at most this many users. */
    public ImportReport limitedTo(int most) {
        return withUsers(users.stream().limit(most).toList());
    }
}
