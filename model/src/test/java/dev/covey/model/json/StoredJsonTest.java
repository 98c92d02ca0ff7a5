package dev.covey.model.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.FieldChecks;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.OpenEnum;
import dev.covey.model.ProblemException;
import dev.covey.model.Setting;
import dev.covey.model.StoredAt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What this release does with JSON that an earlier or a later one has stored. */
final class StoredJsonTest {

    @OpenEnum(fallback = "GREY")
    enum Colour {
        RED,
        GREY
    }

    @OpenEnum
    enum Tag {
        HOT,
        COLD
    }

    enum Role {
        GUEST,
        OWNER
    }

    @OmitsAbsentFields
    record Part(String id, Optional<Integer> size) {}

    @StoredAt("thing")
    @OmitsAbsentFields
    record Thing(
            Optional<String> name,
            Optional<Colour> colour,
            Optional<Tag> tag,
            Optional<Map<String, Part>> byName,
            List<Tag> tags,
            List<Part> parts) {
        Thing {
            name = name.filter(text -> !text.isEmpty());
            name.ifPresent(text -> FieldChecks.text("name", text, 1, 3));
            tags = List.copyOf(tags);
        }
    }

    @StoredAt("grown")
    record Grown(
            String text,
            long number,
            boolean flag,
            Set<String> set,
            Map<String, String> map,
            Part part,
            @Setting(byDefault = "\"guest\"") Role role) {}

    private static byte[] json(String text) {
        return Json.utf8(text.replace('\'', '"'));
    }

    @Test
    void checksApplyToInputButNotToStoredData() {
        byte[] json = json("{'name':'too long'}");

        assertThat(StoredJson.read(json, Thing.class).name()).contains("too long");
        assertThatThrownBy(() -> Json.read(json, Thing.class)).hasMessageContaining("name must be");
    }

    @Test
    void missingFieldsGetTheirDefaults() {
        assertThat(StoredJson.read(json("{}"), Grown.class))
                .isEqualTo(new Grown("", 0, false, Set.of(), Map.of(), new Part("", Optional.empty()), Role.GUEST));
    }

    @Test
    void anUnknownConstantOfAnOpenEnumIsReplacedOrLeftOut() {
        Thing thing = StoredJson.read(json("{'colour':'blue','tag':'warm','tags':['warm','hot']}"), Thing.class);

        assertThat(thing.colour()).contains(Colour.GREY);
        assertThat(thing.tag()).isEmpty();
        assertThat(thing.tags()).containsExactly(Tag.HOT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "null", "[]", "{", "{'role':'king'}", "{'role':null}", "{'text':null}", "{'number':'x'}"})
    void whatNoDefaultCanReplaceIsUnreadable(String text) {
        assertThatThrownBy(() -> StoredJson.read(json(text), Grown.class)).isInstanceOf(ProblemException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'x':1,'name':'a' | 'name':'b' | 'x':1,'name':'b'
            'x':1,'name':'a' | 'tags':[] | 'x':1
            'name':'' | 'name':'b' | 'name':'b'
            'colour':'blue' | 'colour':'grey','name':'b' | 'colour':'blue','name':'b'
            'colour':'blue' | 'colour':'red' | 'colour':'red'
            'tag':'warm' | 'name':'b' | 'tag':'warm','name':'b'
            'tag':'warm' | 'tag':'hot' | 'tag':'hot'
            'tags':['warm','hot'] | 'tags':['cold'] | 'tags':['cold','warm']
            'parts':[{'id':'a','x':1},{'id':'b','x':2}] | 'parts':[{'id':'b'}] | 'parts':[{'id':'b','x':2}]
            'parts':[{'id':'a','x':1}] | 'parts':[{'id':'a','size':5}] | 'parts':[{'id':'a','size':5,'x':1}]
            'parts':[{'id':'a','x':1}] | 'parts':[{'id':'c'},{'id':'a'}] | 'parts':[{'id':'c'},{'id':'a','x':1}]
            'byName':{'a':{'x':1},'b':{'x':2}} | 'byName':{'b':{}} | 'byName':{'b':{'id':'','x':2}}
            'x':1,'parts':7 | 'name':'b' | 'name':'b'
            """)
    void aRewriteKeepsWhatItDoesNotKnow(String stored, String written, String expected) {
        Thing next = Json.read(json("{" + written + "}"), Thing.class);

        byte[] result = StoredJson.replacing(json("{" + stored + "}"), next);

        assertThat(Json.readTree(result))
                .isEqualTo(Json.readObject(json("{'tags':[],'parts':[]}"))
                        .setAll(Json.readObject(json("{" + expected + "}"))));
        assertThat(StoredJson.replacing(result, next)).as("a second rewrite").isEqualTo(result);
    }
}
