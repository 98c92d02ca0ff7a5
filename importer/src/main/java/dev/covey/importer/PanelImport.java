package dev.covey.importer;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.importer.panel.ImportNote;
import dev.covey.importer.panel.PanelData;
import dev.covey.importer.panel.PanelFiles;
import dev.covey.importer.panel.PanelInbound;
import dev.covey.importer.panel.SourcePanel;
import dev.covey.model.FieldChecks;
import dev.covey.model.vpn.ImportReport;
import dev.covey.model.vpn.ImportReport.ImportFinding;
import dev.covey.model.vpn.ImportReport.ImportOutcome;
import dev.covey.model.vpn.ImportReport.ImportTotals;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Imports one panel into a cluster, or plans that. Blocks; for one thread. */
public record PanelImport(SourcePanel software, PanelFiles files, ImportOptions options) {
    private static final int MAX_ATTEMPTS = 3;

    /**
     * Writes the panel, its routes, inbounds, resellers and users, and switches it on last.
     *
     * @param api needs the role admin
     * @param data what {@link SourcePanel#read} has made of the files
     * @throws CliException if the cluster is unreachable or refuses the panel; single users and inbounds are reported
     */
    public ImportReport run(ApiClient api, PanelData data) {
        return run(api, data, PanelImport::resolve);
    }

    private static List<String> resolve(String name) {
        try {
            return Stream.of(InetAddress.getAllByName(name))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    ImportReport run(ApiClient api, PanelData data, Function<String, List<String>> resolver) {
        List<String> names = data.inbounds().stream().map(PanelInbound::name).toList();
        options.inbounds().forEach(name -> FieldChecks.that(names.contains(name), "inbound", "one of " + names, name));
        // The import that this one takes over from may have one last write on its way. A new attempt sees that write.
        for (int attempt = 1; ; attempt++) {
            boolean last = options.plan() || attempt == MAX_ATTEMPTS;
            var links = new LinkImport(new ImportClient(api, options.plan()), options, data);
            try {
                ImportReport report = attempt(api, links, data, resolver);
                if (last || !links.claim().contested() || !report.hasRefusals()) {
                    return report;
                }
            } catch (CliException e) {
                if (last || e.exit() != ExitCode.CONFLICT || e.problem().isEmpty()) {
                    throw e;
                }
            }
        }
    }

    private ImportReport attempt(
            ApiClient api, LinkImport links, PanelData data, Function<String, List<String>> resolver) {
        ImportClient client = new ImportClient(api, options.plan()).holding(links.claim());
        var inbounds = new InboundImport(client, options, data.inbounds(), resolver);
        var routes = new RouteImport(client, options.name(), data.installation());
        var users = new UserTransfer(client, options.name());
        List<String> urls = links.run(software, files, inbounds);
        users.run(data.users(), inbounds.run(data.inbounds(), files, routes, links.wasEnabled()), routes);
        Optional<Boolean> start =
                links.claim().first() ? Optional.of(options.start().orElse(true)) : options.start();
        if (!options.plan()) {
            links.claim().require(api);
            start.ifPresent(new PanelSwitch(api, options.name())::set);
            links.claim().release(api);
        }
        Map<ImportNote, Long> notes = new LinkedHashMap<>();
        Stream.of(links.notes, inbounds.notes, List.of(routes.note()), users.notes, files.notes(), data.notes())
                .flatMap(List::stream)
                .forEach(note -> notes.put(note, 0L));
        users.entries.forEach(user -> user.notes.forEach(note -> notes.merge(note, 1L, Long::sum)));
        return new ImportReport(
                options.name(),
                options.plan(),
                start.orElse(links.wasEnabled()),
                urls,
                files.read(),
                totals(users.entries),
                notes.entrySet().stream()
                        .map(note -> new ImportFinding(
                                note.getKey().lost(), note.getKey().text(), note.getValue()))
                        .toList(),
                inbounds.entries.stream().map(ImportEntry::item).toList(),
                users.entries.stream()
                        .sorted(Comparator.comparing(user -> user.notes.isEmpty()))
                        .map(ImportEntry::item)
                        .toList());
    }

    private static ImportTotals totals(List<ImportEntry> users) {
        long same = users.stream().filter(user -> user.notes.isEmpty()).count();
        long incomplete = users.stream().filter(ImportEntry::losesSomething).count();
        return new ImportTotals(
                same,
                users.size() - same - incomplete,
                incomplete,
                count(users, ImportOutcome.NEW),
                count(users, ImportOutcome.UPDATED),
                count(users, ImportOutcome.REFUSED));
    }

    private static long count(List<ImportEntry> users, ImportOutcome outcome) {
        return users.stream().filter(user -> user.outcome == outcome).count();
    }
}
