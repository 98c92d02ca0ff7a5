package dev.covey.master.vpn.subscription.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.TestPrograms;
import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** The real clients read what is written for them. */
@Tag("integration")
class ClientsTest {
    @TempDir
    Path folder;

    static Stream<List<ProfileEntry>> entries() {
        return Stream.of(
                SubscriptionFormatTest.SERVERS,
                SubscriptionFormatTest.SERVERS.subList(0, 1),
                SubscriptionFormatTest.NOTICE);
    }

    @ParameterizedTest
    @MethodSource("entries")
    void singBoxAcceptsBothOfItsConfigurations(List<ProfileEntry> entries) throws Exception {
        Path singBox = TestPrograms.need("COVEY_SING_BOX", "sing-box");
        for (SubscriptionFormat format : List.of(SubscriptionFormat.SING_BOX, SubscriptionFormat.SING_BOX_TUN)) {
            Path file = folder.resolve(format.word() + ".json");
            Files.write(file, format.write(entries, SplitRouting.NONE));

            assertThat(run(singBox, "check", "--disable-color", "-c", file.toString()))
                    .as(format.word())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("entries")
    void xrayAcceptsEachOfItsConfigurations(List<ProfileEntry> entries) throws Exception {
        Path xray = TestPrograms.need("COVEY_XRAY", "xray");
        JsonNode all = SubscriptionFormatTest.tree(SubscriptionFormatTest.text(SubscriptionFormat.XRAY, entries));
        assertThat(all).hasSameSizeAs(entries);
        for (JsonNode config : all) {
            Path file = folder.resolve("xray.json");
            Files.writeString(file, config.toString());

            assertThat(run(xray, "run", "-test", "-c", file.toString())).contains("Configuration OK.");
        }
    }

    /** What a program that must succeed prints. */
    private String run(Path program, String... arguments) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(program.toString());
        builder.command().addAll(List.of(arguments));
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
        String text = Files.readString(output);
        assertThat(process.waitFor()).as(text).isZero();
        return text;
    }
}
