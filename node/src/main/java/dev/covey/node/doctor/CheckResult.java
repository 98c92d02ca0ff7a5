package dev.covey.node.doctor;

import dev.covey.model.cluster.nodes.HostAlert;
import java.util.Locale;

/**
 * The result of one check of {@code covey doctor}.
 *
 * @param remedy what to do; empty when nothing is wrong
 */
public record CheckResult(String check, Verdict verdict, String found, String remedy) {

    /** The severity of a finding. */
    public enum Verdict {
        /** Nothing to do. */
        OK,
        /** Worth a look; the node does its work. */
        WARN,
        /** The node cannot do its work, or soon cannot. */
        BAD;

        /** Returns the lower-case name used in output. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static CheckResult ok(String check, String found) {
        return new CheckResult(check, Verdict.OK, found, "");
    }

    static CheckResult warn(String check, String found, String remedy) {
        return new CheckResult(check, Verdict.WARN, found, remedy);
    }

    static CheckResult bad(String check, String found, String remedy) {
        return new CheckResult(check, Verdict.BAD, found, remedy);
    }

    static CheckResult of(String check, HostAlert alert) {
        if (alert.cause() == HostAlert.Cause.DEGRADED) {
            return bad(check, "differs, and cannot be repaired", alert.text());
        }
        Verdict verdict = alert.cause() == HostAlert.Cause.DISK_FULL ? Verdict.BAD : Verdict.WARN;
        return new CheckResult(check, verdict, alert.text(), alert.remedy());
    }

    /** Puts check, cause and remedy into one line. */
    String line() {
        return check + ": " + found + (found.endsWith(".") ? " " : ". ") + remedy;
    }
}
