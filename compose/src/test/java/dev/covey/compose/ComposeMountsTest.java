package dev.covey.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.FileDefinition;
import dev.covey.model.elastic.ProjectDefinition.MountDefinition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the folders and files of a project become. */
final class ComposeMountsTest {
    private static final String WRITES = "services: {web: {image: a, volumes: ['./data:/data']}}";

    private final MemoryProject project = new MemoryProject().with("data/first", "1");

    @Test
    void aWritableFolderBecomesAVolumeThatStartsWithItsContent() {
        ProjectDefinition definition = project.accepted(WRITES).definition();

        assertThat(definition.services().getFirst().volumes())
                .containsExactly(new MountDefinition("./data", "/data", false));
        assertThat(definition.volume("./data").seed())
                .isEqualTo(project.archive(MemoryProject.DIRECTORY.resolve("data"), ComposeSource.ArchiveUse.SEED));
    }

    @Test
    void aLaterDeployDoesNotSendTheFolderAgain() {
        var later = project.withVolume("./data").accepted(WRITES);

        assertThat(later.definition().uploads()).isEmpty();
        assertThat(later.warnings()).singleElement().asString().contains("does not send ./data again");
    }

    @Test
    void aMissingFolderBecomesAnEmptyVolume() {
        assertThat(new MemoryProject()
                        .accepted(WRITES)
                        .definition()
                        .volume("./data")
                        .seed())
                .isEmpty();
    }

    @Test
    void aReadOnlyFolderIsPartOfTheVersion() {
        String keys = "volumes: ['./data:/data:ro']";
        var first = project.service(keys);

        assertThat(first.volumes()).isEmpty();
        assertThat(first.files()).hasSize(1).isEqualTo(project.service(keys).files());
        assertThat(project.with("data/first", "2").service(keys).files()).isNotEqualTo(first.files());
    }

    @Test
    void aFolderThatOneServiceWritesIsTheSameVolumeForItsReaders() {
        var definition = project.accepted("""
                services:
                  reader: {image: a, volumes: ["./data/:/in:ro"]}
                  writer: {image: a, volumes: ["./other/../data:/out"]}
                """).definition();

        assertThat(definition.volumes()).hasSize(1);
        assertThat(definition.services().getFirst().volumes())
                .containsExactly(new MountDefinition("./data", "/in", true));
    }

    @Test
    void aTextFileKeepsItsLastLineBreak() {
        assertThat(project.with("key", "one line\r\n")
                        .service("volumes: ['./key:/key:ro']")
                        .files())
                .containsExactly(new FileDefinition("/key", "key", "one line\r\n", "", "", ""));
    }

    @Test
    void emptyLargeAndBinaryFilesAreArchives() {
        for (String content : List.of("", "a".repeat(100_000), "a\0b")) {
            FileDefinition file = project.with("file", content)
                    .service("volumes: ['./file:/file']")
                    .files()
                    .getFirst();

            assertThat(file.archive()).isNotEmpty();
            assertThat(file.entry()).isEqualTo(ComposeSource.ENTRY);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "/var/run/docker.sock:/s"       | needs the host
            "/:/host:ro"                    | needs the host
            "../../../proc:/p"              | needs the host
            "/opt/missing:/p:ro"            | needs the host
            "~/.ssh:/keys:ro"               | outside the project's directory
            "../.ssh/key:/key"              | outside the project's directory
            "./missing.conf:/a.conf"        | does not exist
            "./data:/a", "./data/inner:/b"  | cannot share a part of a volume
            "./data:/a", "./data:/b"        | twice
            "undeclared:/a"                 | not among the file's volumes
            "${UNSET}:/a"                   | empty source
            """)
    void aMountThatCannotBeHonouredIsRefused(String mounts, String message) {
        var refused = project.with("../.ssh/key", "hush")
                .translate("services: {a: {image: a, volumes: [%s]}}".formatted(mounts));

        assertThat(refused.errors()).singleElement().asString().contains(message);
    }
}
