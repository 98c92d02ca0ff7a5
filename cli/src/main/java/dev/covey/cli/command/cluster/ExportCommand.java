package dev.covey.cli.command.cluster;

import dev.covey.cli.apply.ManifestExporter;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.OutputFormat;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;

/** The {@code covey export} command. */
@Command(
        name = "export",
        description = {
            "Prints resources as YAML files that can be applied.",
            "Secrets are replaced by the names of environment variables. This is not a backup."
        })
public final class ExportCommand implements Runnable {

    @Mixin
    GlobalOptions options = new GlobalOptions();

    @Parameters(
            paramLabel = "KIND",
            arity = "0..*",
            description = "Kinds to print, such as route, user or instance. Defaults to all.")
    List<String> kinds = new ArrayList<>();

    @Override
    public void run() {
        ArrayNode manifests = ManifestExporter.export(options.client(), kinds);
        if (options.format == OutputFormat.JSON) {
            options.output().document(manifests);
        } else {
            options.output().lines(ManifestExporter.yaml(manifests));
        }
    }
}
