package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
final class UnpackedSizeTest {
    private static final long TEN_MIB = 10 << 20;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tar -c --sparse big",
                "tar -cz big",
                "tar -cj big",
                "tar -cJ big",
                "tar -c --zstd big",
                "tar -c --format=v7 big | xz",
                "tar -cT /dev/null | cat - big | gzip"
            })
    void aSmallLayerCannotHideItsSize(String packing, @TempDir Path directory) throws IOException {
        HostPrograms.system()
                .output("sh", "-ec", "cd $0; truncate -s 10M big; %s >layer".formatted(packing), directory.toString());
        var layer = RootArchive.ImageLayer.of(directory.resolve("layer"));

        assertThat(layer.bytes()).isLessThan(100_000);
        assertThat(UnpackedSize.of(layer, 1 << 30).bytes()).isBetween(TEN_MIB, TEN_MIB + 20_000);
        assertThat(UnpackedSize.of(layer, 1 << 20).bytes()).isBetween((1L << 20) + 1, 2L << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a/b/c/x a/b/c/y a/d/z"})
    void everyFileAndDirectoryTakesAnInodeAlsoIfTheLayerLeavesItOut(String packed, @TempDir Path directory)
            throws IOException {
        String script = "cd $0; mkdir -p a/b/c a/d; touch a/b/c/x a/b/c/y a/d/z; tar -cf layer " + packed;
        HostPrograms.system().output("sh", "-ec", script, directory.toString());
        var layer = RootArchive.ImageLayer.of(directory.resolve("layer"));

        assertThat(UnpackedSize.of(layer, 1 << 30).inodes()).isEqualTo(7);
    }

    @Test
    void aLayerThatCannotBeReadIsRefused(@TempDir Path directory) throws IOException {
        var layer = RootArchive.ImageLayer.of(
                Files.write(directory.resolve("layer"), HexFormat.of().parseHex("28b52ffdff")));

        assertThatThrownBy(() -> UnpackedSize.of(layer, 1 << 30)).hasMessageContaining("'zstd'");
    }
}
