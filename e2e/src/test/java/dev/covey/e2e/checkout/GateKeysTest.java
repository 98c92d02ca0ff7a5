package dev.covey.e2e.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The compiler gates skip a file only while nothing has changed that could change their verdict. */
@Tag("integration")
final class GateKeysTest {

    @TempDir
    Path directory;

    @Test
    void aChangedSupertypeOfAUsedClassChangesTheKeyOfTheUserOnly() throws IOException {
        List<String> sources = List.of(
                write("Base", "class Base { void run() {} }"),
                write("Derived", "class Derived extends Base {}"),
                write("Caller", "class Caller { void call(Derived it) { it.run(); } }"),
                write("Unrelated", "class Unrelated {}"));
        List<String> before = keys(sources);

        write("Base", "class Base { @Deprecated void run() {} }");

        assertThat(keys(sources))
                .hasSize(4)
                .filteredOn(before::contains)
                .singleElement()
                .asString()
                .endsWith("Unrelated.java");
    }

    private String write(String name, String body) throws IOException {
        Path folder = Files.createDirectories(directory.resolve("java/dev/covey/sample"));
        return Files.writeString(folder.resolve(name + ".java"), "package dev.covey.sample; " + body)
                .toString();
    }

    private List<String> keys(List<String> sources) throws IOException {
        Path list = Files.write(directory.resolve("list"), sources);
        Path classes = directory.resolve("classes");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", classes.toString(), "@" + list))
                .isZero();
        BashRunner.Result result = BashRunner.run(
                Map.of(),
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                BashRunner.ROOT.resolve("tools/GateKeys.java").toString(),
                "salt",
                list.toString(),
                classes.toString());
        assertThat(result.err()).isEmpty();
        return result.out().lines().toList();
    }
}
