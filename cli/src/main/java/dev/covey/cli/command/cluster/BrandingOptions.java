package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.cluster.LogoImages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code covey cluster update} that control what a seller adds to subscriptions. */
public final class BrandingOptions {
    @Option(
            names = "--default-language",
            paramLabel = "CODE",
            description = "Language for apps that ask for none, such as ru; '' for English.")
    @Nullable
    String defaultLanguage;

    @Option(
            names = "--logo",
            paramLabel = "FILE",
            description = "Logo of the subscription page: PNG, JPEG, WebP or SVG of at most 32 KiB; '' for none.")
    @Nullable
    String logo;

    @Option(
            names = "--announcement",
            paramLabel = "TEXT",
            description = "Text that the subscription page and apps such as Happ show; '' for none.")
    @Nullable
    String announcement;

    @ApiField("subscriptionHeaders")
    @Option(
            names = "--subscription-header",
            paramLabel = "NAME:VALUE",
            description = "Extra response header for apps. Repeat it for each header to keep; '' for none.")
    @Nullable
    List<String> headers;

    /** Adds the options that were given to a request. Throws if the logo is not a readable image. */
    public void addTo(Api.UpdateClusterRequest body) {
        body.defaultLanguage(defaultLanguage)
                .logo(logo == null || logo.isEmpty() ? logo : dataUrl(logo))
                .announcement(announcement)
                .subscriptionHeaders(ApiRequests.withoutEmpty(headers));
    }

    private static String dataUrl(String file) {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return LogoImages.dataUrl("--logo", in.readNBytes(LogoImages.MAX_BYTES + 1));
        } catch (IOException | InvalidPathException e) {
            throw new CliException(
                    ExitCode.USAGE, "--logo must be a readable file, not '%s'.".formatted(CellFormatter.quoted(file)));
        }
    }
}
