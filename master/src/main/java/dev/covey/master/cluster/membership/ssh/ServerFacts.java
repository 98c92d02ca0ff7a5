package dev.covey.master.cluster.membership.ssh;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.units.ByteSizes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The operating system, memory and disk that a server reports before installation.
 *
 * @param freeMiB free space where the program and its data go
 * @param occupied true if the server is already a node
 * @param systemd true if systemd runs there
 */
record ServerFacts(
        String system,
        String machine,
        String distribution,
        long freeMiB,
        long memoryMiB,
        boolean occupied,
        boolean systemd) {

    private static final long MIN_FREE_MIB = 700;
    private static final long MIN_MEMORY_MIB = 200;

    private static final String QUESTIONS = """
            uname -s; uname -m
            . /etc/os-release 2>/dev/null; echo "${PRETTY_NAME:-unknown}"
            df -Pm /opt /var 2>/dev/null | awk 'NR>1 && (m=="" || $4<m) {m=$4} END {print m+0}'
            awk '/^MemTotal/ {print int($2/1024)}' /proc/meminfo
            [ -e /var/lib/covey/node.json ] && echo yes || echo no
            [ -d /run/systemd/system ] && echo yes || echo no
            for p in tar gzip bash; do command -v $p >/dev/null || echo "missing $p"; done
            """;

    static ServerFacts gather(RootShell root) {
        String[] lines = root.runChecked("inspect the server", QUESTIONS, "", Duration.ofSeconds(30))
                .split("\n");
        if (lines.length < 7) {
            throw refused(List.of("Cannot parse the server's responses. Check that it runs Linux."));
        }
        ServerFacts facts = new ServerFacts(
                lines[0].strip(),
                lines[1].strip(),
                lines[2].replaceAll("\\p{Cntrl}", "").strip(),
                number(lines[3]),
                number(lines[4]),
                lines[5].strip().equals("yes"),
                lines[6].strip().equals("yes"));
        if (lines.length > 7) {
            throw refused(List.of("The server must have tar, gzip and bash: " + lines[7] + "."));
        }
        return facts;
    }

    /** Throws if the server cannot become a node, listing every reason. */
    void check() {
        List<String> faults = new ArrayList<>();
        if (!system.equals("Linux")) {
            faults.add("The server runs " + system + ", and Covey requires Linux.");
        }
        if (!machine.equals("x86_64")) {
            faults.add("The server is " + machine + ", and Covey requires x86_64.");
        }
        if (freeMiB < MIN_FREE_MIB) {
            faults.add("Covey needs %d MiB free in /opt and /var, and the server has %d."
                    .formatted(MIN_FREE_MIB, freeMiB));
        }
        if (memoryMiB < MIN_MEMORY_MIB) {
            faults.add("Covey needs %d MiB of memory, and the server has %d.".formatted(MIN_MEMORY_MIB, memoryMiB));
        }
        if (occupied) {
            faults.add("The server already has a node in /var/lib/covey. Run 'covey uninstall' there first.");
        }
        if (!faults.isEmpty()) {
            throw refused(faults);
        }
    }

    private static ProblemException refused(List<String> faults) {
        return new ProblemException(new Problem.Failed("server_unfit", String.join(" ", faults)));
    }

    private static long number(String line) {
        String digits = line.strip();
        return digits.matches("[0-9]{1,15}") ? Long.parseLong(digits) : 0;
    }

    /** Returns a one-line summary for the operation's log. */
    @Override
    public String toString() {
        return "%s, %s, %s; %s of memory, %s of disk free"
                .formatted(distribution, machine, systemd ? "systemd" : "no systemd", size(memoryMiB), size(freeMiB));
    }

    private static String size(long mebibytes) {
        return ByteSizes.binary(mebibytes << 20).toString();
    }
}
