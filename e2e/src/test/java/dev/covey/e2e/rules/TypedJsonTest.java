package dev.covey.e2e.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Commands name the API's fields through the generated views in {@code Api}, never by a string (decision 94). */
final class TypedJsonTest {

    private static final List<String> PACKAGES = List.of(
            "cli",
            "node.command",
            "node.demo",
            "node.doctor",
            "node.imports",
            "node.recovery",
            "node.support",
            "node.upgrade");

    private static final String READS = "path|at|get|has|hasNonNull|optional|required\\w*|find\\w+";
    private static final String WRITES = "put\\w*|set|replace|remove|retain|with\\w*";

    /** The classes that read JSON which the OpenAPI document does not describe, by what they read. */
    private static final Map<String, String> READERS = Map.of(
            "the OpenAPI document itself",
            "KindSchema OpenApiSchema",
            "files of the program or the machine",
            "ApiTarget GlobalOptions KindDescriptionReader LoginContexts",
            "the further members of a refusal",
            "ProblemDetails",
            "the events of an instance's output",
            "InstanceOutputPrinter LogPrinter",
            "the parameters of an operation, which are a map",
            "OperationCommands OperationFollower",
            "the output of qemu-img or a container engine",
            "DiskSource ImageUnpacker",
            "the fields that a template names",
            "FieldTemplate",
            "its own document",
            "PlanText ApplyReport");

    /** The classes that write JSON which is no request, by what they write. */
    private static final Map<String, String> WRITERS = Map.of(
            "a document of their own for -o json", """
            ApplyReport ConfigCommands ConfigMountCommand DemoCommand DemoTour DivergedCommand DoctorCommand
            FileDownload ImportCommands JoinCommand LinkCommands LocalFirewallCommands LocalUpgradeCommand LoginCommands
            ManifestApplier ManifestReference NodeRunner OfflineReaddressCommand OutputPrinter OverviewCommands PlanText
            RecoverCommand SupportBundle SupportBundleCommand UserCommands WelcomeBanner LocalWorkloadCommands
            """,
            "an answer with one more field for -o json", "BackupListCommand FirewallCommands NodeCommands StatusReport",
            "Xray's or an image's configuration", "DemoVpnApp ImageUnpacker");

    @Test
    void onlyTheListedClassesReadAFieldByAString() {
        assertThat(callers(READS)).as("use the accessor of a view").containsExactlyInAnyOrderElementsOf(names(READERS));
    }

    @Test
    void onlyTheListedClassesWriteAFieldByAString() {
        assertThat(callers(WRITES))
                .as("build a request with its view in Api")
                .containsExactlyInAnyOrderElementsOf(names(WRITERS));
    }

    private static List<String> names(Map<String, String> classes) {
        return List.of(String.join(" ", classes.values()).strip().split("\\s+"));
    }

    private static Stream<String> callers(String methods) {
        return CompiledClasses.written()
                .filter(type -> CompiledClasses.within(type.getPackageName(), PACKAGES))
                .filter(type -> type.getMethodCallsFromSelf().stream()
                        .filter(call -> call.getTargetOwner().getPackageName().startsWith("tools.jackson.databind"))
                        .anyMatch(call -> call.getName().matches(methods) && hasLiteral(type, call)))
                .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
                .distinct();
    }

    /** The compiler copies constants into their users, so only the source tells them from literals. */
    private static boolean hasLiteral(JavaClass type, JavaMethodCall call) {
        String name = type.getName().replaceFirst("\\$.*", "");
        List<String> lines =
                RepositoryFiles.lines(Path.of(name.split("\\.")[2], "src/main/java", name.replace('.', '/') + ".java"));
        String line = lines.get(call.getLineNumber() - 1);
        String text =
                line.endsWith("(") ? line + lines.get(call.getLineNumber()).strip() : line;
        return Pattern.compile("\\." + call.getName() + "\\((List\\.of\\()?\"")
                .matcher(text)
                .find();
    }
}
