package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.images.ImageArchives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service keeps the data of an imported image's VOLUME, as it does that of a pulled one. */
final class ImportedImageTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"config\": {\"Volumes\": {\"/data\": {}}}} | true",
                "{\"config\": {}} | false",
                "not JSON | false"
            })
    void aServiceIsStatefulIfTheArchiveHasAVolume(String configuration, boolean stateful) throws IOException {
        Path file = Files.write(directory.resolve("db.tar"), ImageArchives.withConfiguration(configuration));
        try (var cluster = new GuestCluster(directory)) {
            cluster.covey("image import db " + file).succeeded();
            cluster.write("POST services {'name': 'db', 'image': 'db', 'memoryBytes': 268435456}");

            assertThat(cluster.send("GET services/db", "")
                            .json()
                            .at("/elastic/stateful")
                            .asBoolean())
                    .isEqualTo(stateful);
        }
    }
}
