import dev.covey.cli.CliFactory;
import dev.covey.cli.apply.ManifestReference;
import dev.covey.model.json.Json;
import dev.covey.node.command.NodeCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prints the commands and the kinds of {@code covey apply} as JSON, from which site/scripts/reference.mjs writes the
 * reference. Runs with the built program on its class path; the argument is the OpenAPI document.
 */
final class ReferenceModel {

    public static void main(String[] arguments) throws IOException {
        var commands = CliFactory.commands(InstantSource.system());
        NodeCommandLine.addTo(commands);
        ObjectNode model = Json.object();
        describe(CliFactory.commandLine("", commands), model.putObject("covey"));
        model.set("kinds", ManifestReference.of(Json.readTree(Files.readAllBytes(Path.of(arguments[0])))));
        System.out.write(Json.bytes(model));
        System.out.flush();
    }

    private static void describe(CommandLine line, ObjectNode command) {
        var spec = line.getCommandSpec();
        var usage = spec.usageMessage();
        Help help = new Help(spec, Help.defaultColorScheme(Help.Ansi.OFF));
        command.put("name", spec.qualifiedName())
                .put("header", text(usage.header()))
                .put("description", text(usage.description()))
                .put("examples", section(line, UsageMessageSpec.SECTION_KEY_FOOTER, help))
                .put("commandList", section(line, UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help));
        ArrayNode arguments = command.putArray("arguments");
        spec.args().stream().filter(each -> !each.hidden()).forEach(each -> describe(each, arguments.addObject()));
        ArrayNode subcommands = command.putArray("commands");
        help.subcommands().values().forEach(sub -> describe(sub.commandSpec().commandLine(), subcommands.addObject()));
    }

    private static void describe(ArgSpec argument, ObjectNode described) {
        described
                .put("label", argument.arity().max() == 0 ? "" : argument.paramLabel())
                .put("description", text(argument.description()))
                .put("required", argument.required() && argument.group() == null)
                .put("repeated", argument.isMultiValue());
        if (argument instanceof OptionSpec option) {
            String names = String.join(", ", option.names());
            described.put("names", option.negatable() ? names.replace("--", "--[no-]") : names);
        }
    }

    private static String section(CommandLine line, String key, Help help) {
        return line.getHelpSectionMap().get(key).render(help);
    }

    /** Picocli's texts are format strings. */
    private static String text(String[] lines) {
        return String.join(" ", lines).replace("%n", " ").replace("%%", "%").strip();
    }
}
