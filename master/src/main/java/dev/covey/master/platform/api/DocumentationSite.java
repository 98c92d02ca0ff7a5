package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.Problem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * Serves the documentation below {@code /docs}, and knows which page explains a problem. It reads each file from the
 * disk when it is requested, and keeps nothing in memory. The caller checks who may read. Thread-safe.
 */
public final class DocumentationSite {

    private static final String ROOT = "docs";
    private static final String FIRST_PAGE = "introduction.html";

    /** The console's policy, except that highlighted code has its colours in attributes. */
    private static final String POLICY = ConsoleAssetHandler.POLICY + "; style-src-attr 'unsafe-inline'";

    private final Path folder;

    /**
     * Serves a built site.
     *
     * @param folder has each file compressed, as {@code NAME.gz}; need not exist
     */
    public DocumentationSite(Path folder) {
        this.folder = folder;
    }

    /** Returns whether the request reads a path of the site. */
    static boolean isRequested(ApiRequest request) {
        List<String> segments = request.target().segments();
        return request.method().safe()
                && !segments.isEmpty()
                && segments.getFirst().equals(ROOT);
    }

    /** Answers a request for which {@link #isRequested} holds. */
    ApiResponse answer(ApiRequest request) {
        if (!has(FIRST_PAGE)) {
            throw HttpErrors.notFound(
                    "This master does not have its documentation yet. A checkout builds it in the minutes"
                            + " after its first start. If it stays missing, run './dev site' there to see why.");
        }
        List<String> segments = request.target().segments();
        if (segments.size() == 1) {
            return ApiResponse.bare(302).with("Location", "/" + ROOT + "/" + FIRST_PAGE);
        }
        String path = ConsoleAssetHandler.name(segments.subList(1, segments.size()));
        String name = has(path) ? path : path + ".html";
        if (!has(name)) {
            return file(request, 404, "404.html");
        }
        ApiResponse response = file(request, 200, name);
        // The names of assets change with their content. No shared cache may keep them.
        return name.startsWith("assets/")
                ? response.with("Cache-Control", "private, max-age=31536000, immutable")
                : response;
    }

    /** Returns the path of the page that helps with a problem, if this master has one. */
    Optional<String> pathFor(Problem problem) {
        return Optional.ofNullable(
                        switch (problem.code()) {
                            case "unavailable" -> "docs/troubleshooting.md";
                            case "unknown" -> "docs/api.md#repeat-a-write-safely";
                            case Problem.DestroysData.CODE -> "docs/api.md#confirm-a-change-that-destroys-data";
                            case "too_many_changes" -> "docs/api.md#write-many-resources-at-once";
                            case "viewer", "insufficient_role" -> "docs/access.md#give-somebody-a-role";
                            case "token_scope" -> "docs/access.md#give-a-program-a-token";
                            case "quota" -> "docs/store.md#capacity";
                            case "no_backup_place" -> "docs/backups.md#set-up-backups";
                            case "firewall_changed" -> "docs/firewall.md#change-the-rules";
                            case "unreadable_row" -> "docs/troubleshooting.md#a-stored-row-is-unreadable";
                            case "feature_level" -> "docs/upgrading.md#enable-the-new-features";
                            case "upgrade_refused" -> "docs/upgrading.md#when-it-goes-wrong";
                            case "no_acme", "acme_failed" -> "docs/servers.md#get-a-certificate-that-apps-trust";
                            case "no_mail", "mail_failed" -> "docs/servers.md#get-codes-and-alarms-by-mail";
                            case "webhook_failed" -> "docs/servers.md#send-events-to-a-pager-or-chat";
                            case "no_syslog", "syslog_failed" -> "docs/access.md#keep-the-audit-log";
                            case "ssh_unreachable", "ssh_login_refused", "host_key_changed" ->
                                "docs/servers.md#add-a-server-over-ssh";
                            default -> null;
                        })
                .filter(_ -> has(FIRST_PAGE))
                .map(source -> "/" + source.replace(".md", ""));
    }

    private boolean has(String name) {
        return Files.isRegularFile(folder.resolve(name + ".gz"));
    }

    private ApiResponse file(ApiRequest request, int status, String name) {
        String type = ConsoleAssetHandler.type(name);
        try {
            byte[] zipped = Files.readAllBytes(folder.resolve(name + ".gz"));
            ApiResponse response = request.header("Accept-Encoding").orElse("").contains("gzip")
                    ? ApiResponse.of(status, type, zipped).with("Content-Encoding", "gzip")
                    : ApiResponse.of(status, type, unzip(zipped));
            return response.with("Vary", "Accept-Encoding")
                    .with("Content-Security-Policy", POLICY)
                    .with("Cross-Origin-Opener-Policy", "same-origin");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] unzip(byte[] zipped) throws IOException {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(zipped))) {
            return in.readAllBytes();
        }
    }
}
