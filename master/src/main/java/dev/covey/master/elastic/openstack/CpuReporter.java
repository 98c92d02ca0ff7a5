package dev.covey.master.elastic.openstack;

import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * A script in a server that writes the CPU usage to the serial console, which Nova lets the server's owner read. So the
 * server needs neither a credential nor a route to the masters.
 *
 * <p>Heat replaces a server whose user data changes. What {@link #addTo} returns must therefore never change: another
 * script needs another {@link dev.covey.model.guests.LaunchSettings.CpuReporting}.
 */
final class CpuReporter {
    private static final int CONSOLE_LINES = 100;
    private static final Pattern REPORT = Pattern.compile("covey-cpu ([0-9]{1,18}) ([0-9]{1,3})%");
    private static final String SCRIPT = script();

    private static final String MULTIPART = """
            Content-Type: multipart/mixed; boundary="covey-cpu-reporter"
            MIME-Version: 1.0

            --covey-cpu-reporter
            Content-Type: text/cloud-boothook
            Content-Disposition: attachment; filename="covey-cpu-reporter"

            """;

    /**
     * One line of the reporter.
     *
     * @param ticks differs from each line to the next
     * @param usage share of all the server's CPUs, 0-1
     */
    record CpuReport(long ticks, double usage) {}

    private CpuReporter() {}

    /** Returns user data that also starts the reporter; what is not for cloud-init is left as it is. */
    static String addTo(String userData) {
        String part;
        if (userData.isBlank()) {
            part = "";
        } else if (userData.stripLeading().startsWith("#")) {
            // cloud-init detects the real type of a text/plain part from its first line.
            part = "\n"
                    + "--covey-cpu-reporter\n"
                    + "Content-Type: text/plain; charset=utf-8\n"
                    + "Content-Transfer-Encoding: base64\n\n"
                    + Base64.getMimeEncoder().encodeToString(Json.utf8(userData));
        } else if (userData.toLowerCase(Locale.ROOT).contains("mime-version:")) {
            part = "\n--covey-cpu-reporter\n" + userData;
        } else {
            return userData;
        }
        return MULTIPART + SCRIPT + part + "\n--covey-cpu-reporter--\n";
    }

    /** Returns the last complete report on a server's console, however old it is. */
    static Optional<CpuReport> read(OpenStackSession session, String server) {
        ObjectNode action = Json.object();
        action.putObject("os-getConsoleOutput").put("length", CONSOLE_LINES);
        String output = session.ask(
                        OpenStackService.NOVA,
                        "POST",
                        "/servers/" + OpenStackSession.encoded(server) + "/action",
                        Optional.of(action))
                .json("output")
                .path("output")
                .stringValue("");
        return REPORT.matcher(output)
                .results()
                .reduce((_, later) -> later)
                .map(line -> new CpuReport(
                        Long.parseLong(line.group(1)), Math.min(1, Integer.parseInt(line.group(2)) / 100.0)));
    }

    private static String script() {
        try (InputStream in = CpuReporter.class.getResourceAsStream("cpu-reporter.sh")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
