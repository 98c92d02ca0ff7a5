package dev.covey.importer;

import static dev.covey.importer.ImportClient.ID_LABEL;
import static dev.covey.importer.ImportClient.VERSION_LABEL;
import static dev.covey.importer.ImportClient.array;
import static dev.covey.importer.ImportClient.digest;
import static dev.covey.importer.ImportClient.label;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.importer.panel.ImportNote;
import dev.covey.importer.panel.PanelData;
import dev.covey.importer.panel.PanelFiles;
import dev.covey.importer.panel.PanelLinks;
import dev.covey.importer.panel.SourcePanel;
import dev.covey.model.DisplayNames;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Creates or updates the resource {@code panel}, which answers the imported subscription URLs. */
final class LinkImport {
    private static final Pattern UNKNOWN_HOST = Pattern.compile("(?<=://)\\*(?=[:/]|$)");

    final List<ImportNote> notes = new ArrayList<>();

    private final ImportClient client;
    private final ImportOptions options;
    private final PanelData data;
    private final Optional<JsonNode> old;
    private final ImportClaim claim;

    /** Refuses another installation's data under a name that is in use, because its users' ids mean other people. */
    LinkImport(ImportClient client, ImportOptions options, PanelData data) {
        this.client = client;
        this.options = options;
        this.data = data;
        old = client.list("panels").stream()
                .filter(panel -> ImportClient.name(panel).equals(options.name()))
                .findFirst();
        claim = ImportClaim.of(options.name(), old);
        if (old.isPresent() && !label(old.get(), ID_LABEL).equals(data.installation())) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "The panel '%s' came from another installation. Give this one its own name (--name). Nothing was changed."
                            .formatted(options.name()));
        }
    }

    /** Returns the claim that {@link #run} writes. */
    ImportClaim claim() {
        return claim;
    }

    boolean wasEnabled() {
        return old.map(panel -> panel.path("enabled").asBoolean(false)).orElse(false);
    }

    /**
     * Returns the base URLs of the imported subscription URLs. A new panel starts disabled, so that no subscription URL
     * returns 404 before its user is imported.
     */
    List<String> run(SourcePanel software, PanelFiles files, InboundImport inbounds) {
        PanelLinks links = data.links();
        String version = digest(links.urls());
        List<String> urls = !options.urls().isEmpty()
                ? options.urls()
                : old.filter(panel -> label(panel, VERSION_LABEL).equals(version))
                        .map(panel -> panel.path("urls")
                                .valueStream()
                                .map(JsonNode::asString)
                                .toList())
                        .orElseGet(() -> ownUrls(InboundImport.address(inbounds.workers.getFirst())));
        ObjectNode body = Json.object().set("urls", array(urls));
        body.putObject("labels")
                .put(ID_LABEL, data.installation())
                .put(VERSION_LABEL, version)
                .put(ImportClaim.LABEL, claim.text());
        if (!links.secrets().isEmpty()) {
            body.set("signingSecrets", array(links.secrets()));
        }
        files.named(links.certificateFile())
                .ifPresent(certificate -> files.named(links.keyFile())
                        .ifPresent(key -> body.put("certificate", certificate).put("privateKey", key)));
        if (old.isPresent()) {
            client.update(ImportClient.path("panels", options.name()), body);
        } else {
            create(software, body, urls, inbounds);
        }
        if (claim.first()) {
            keepTitle(links.title());
            keepSupportUrl(links.supportUrl());
        }
        return urls;
    }

    private void create(SourcePanel software, ObjectNode body, List<String> urls, InboundImport inbounds) {
        if (!body.has("certificate") && urls.stream().anyMatch(url -> url.startsWith("https:"))) {
            notes.add(
                    ImportNote.changed(
                            "No certificate was found for the imported subscription URLs, so each node presents its own. Apps need one that is valid for the old name."));
        }
        if (!inbounds.workers.stream().allMatch(LinkImport::isMaster)) {
            body.set(
                    "nodes",
                    array(inbounds.nodes.stream()
                            .filter(node -> isMaster(node) || inbounds.workers.contains(node))
                            .map(ImportClient::name)
                            .toList()));
        }
        client.create(
                ImportClient.SELF + "/panels",
                body.put("name", options.name())
                        .put("software", EnumNames.of(software))
                        .put("enabled", false));
    }

    private static boolean isMaster(JsonNode node) {
        return InboundImport.has(node, "roles", "master");
    }

    private List<String> ownUrls(String workerAddress) {
        PanelLinks links = data.links();
        if (links.urls().stream().anyMatch(UNKNOWN_HOST.asPredicate())) {
            notes.add(
                    ImportNote.changed(
                            "The panel's files do not name the address of its subscription URLs. Compare the one shown with a user's URL, and give the right one if they differ."));
        }
        String host = workerAddress.contains(":") ? "[" + workerAddress + "]" : workerAddress;
        return links.urls().stream()
                .map(url -> UNKNOWN_HOST.matcher(url).replaceFirst(host)
                        + (links.formats().containsKey(url)
                                ? "?format=" + links.formats().get(url)
                                : ""))
                .toList();
    }

    private void keepTitle(String title) {
        JsonNode cluster = client.api().get(ImportClient.SELF).json();
        boolean unset = List.of("", ImportClient.name(cluster))
                .contains(cluster.path("profileTitle").asString(""));
        if (unset && title.equals(DisplayNames.sanitized(title)) && !title.contains("{")) {
            client.update(ImportClient.SELF, Json.object().put("profileTitle", title));
            notes.add(
                    ImportNote.changed("The panel's title '%s' becomes the cluster's profile title.".formatted(title)));
        }
    }

    /** The panels have a link to nobody, or to their makers, as the default. */
    private void keepSupportUrl(String url) {
        if (url.matches("|https://(t\\.me|(dummy\\.)?docs\\.rw|remna\\.st)/?")) {
            return;
        }
        boolean unset = client.api()
                .get(ImportClient.SELF)
                .json()
                .path("supportUrl")
                .asString("")
                .isEmpty();
        String shown = DisplayNames.abbreviated(url, 100);
        if (unset && url.matches("https?://[!-z]{1,200}")) {
            client.update(ImportClient.SELF, Json.object().put("supportUrl", url));
            notes.add(ImportNote.changed("The panel's support URL %s becomes the cluster's.".formatted(shown)));
        } else {
            notes.add(ImportNote.dropped("The panel's support URL %s stays behind.".formatted(shown)));
        }
    }
}
