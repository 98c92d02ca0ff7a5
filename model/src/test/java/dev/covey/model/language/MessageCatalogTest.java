package dev.covey.model.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MessageCatalogTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ru-RU,ru;q=0.9,en;q=0.8 | fa | ru
            de, en;q=0.3, FA ;q=0.5 | ru | fa
            zh-Hans-CN;q=1.0, en    | '' | zh
            en_US                   | ru | en
            ru;q=0, de, *           | fa | fa
            rue, ../ru, ru;q=x, ;,  | zh | zh
            ''                      | ru | ru
            ''                      | xx | en
            """)
    void theClientsPreferenceComesBeforeTheDefault(String header, String byDefault, String chosen) {
        assertThat(MessageCatalog.choose(header, byDefault).language()).isEqualTo(chosen);
    }

    @Test
    void everyFileIsALanguageWithTheKeysAndPlaceholdersOfEnglish() throws IOException {
        Path folder =
                Path.of(System.getProperty("covey.root", ".."), "model/src/main/resources/dev/covey/model/language");
        assertThat(folder.toFile().list())
                .as("each file is named after an ISO 639-1 code")
                .hasSameSizeAs(MessageCatalog.languages());
        for (String language : MessageCatalog.languages()) {
            assertThat(placeholders(folder.resolve(language + ".properties")))
                    .as(language)
                    .containsExactlyInAnyOrderEntriesOf(placeholders(folder.resolve("en.properties")));
            assertThat(MessageCatalog.choose(language, "").direction()).isIn("ltr", "rtl");
        }
    }

    private static Map<String, List<String>> placeholders(Path file) throws IOException {
        Properties texts = new Properties();
        texts.load(new StringReader(Files.readString(file)));
        Pattern placeholder = Pattern.compile("\\{.*?}");
        return texts.stringPropertyNames().stream()
                .collect(Collectors.toMap(
                        key -> key,
                        key -> placeholder
                                .matcher(texts.getProperty(key))
                                .results()
                                .map(MatchResult::group)
                                .sorted()
                                .toList()));
    }

    @Test
    void argumentsAreInsertedVerbatim() {
        assertThat(MessageCatalog.ENGLISH.text("account.usedOfLimit", "{1}", "$1\\"))
                .isEqualTo("{1} of $1\\");
    }
}
