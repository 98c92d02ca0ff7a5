package dev.covey.master.platform.version;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.memory.MemoryStore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FeatureGuardTest {

    enum Protocol {
        OLD,
        @SinceLevel(3)
        NEW
    }

    @SinceLevel(3)
    record Exit(String host) {}

    record Listener(
            @Setting(byDefault = "\"old\"") Protocol protocol,
            @SinceLevel(3) Optional<Integer> speed) {}

    @StoredAt("thing")
    record Thing(
            @SinceLevel(3) @Setting(byDefault = "\"chrome\"")
            String fingerprint,

            List<Listener> listeners,
            Optional<Exit> exit) {}

    private record StoreThing(Thing thing) implements Command {
        @Override
        public Kind kind() {
            return CoreKinds.CLUSTER;
        }

        @Override
        public String verb() {
            return "update";
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            return CommandPlan.of(context.newTransaction().put("thing", thing), new Key(kind(), "c"), "");
        }
    }

    private static CommandPlan planAtLevel(int level, String json) {
        MemoryStore store = MemoryStore.single("m1");
        new ResourceSeeder(store)
                .commit(new TransactionBuilder(store.view())
                        .put(FeatureLevel.ROW, new FeatureLevel(level, new ReleaseVersion(0, 0, 0), "", "")));
        return new CommandContext(
                        new Resources(store.view()),
                        Instant.EPOCH,
                        IdGenerator.secure(),
                        new CommandActor("root", AccessRole.ADMIN))
                .plan(new StoreThing(Json.read(Json.utf8(json), Thing.class)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"fingerprint":"firefox"} | Using fingerprint
            {"listeners":[{},{"speed":5}]} | Using speed
            {"listeners":[{"protocol":"new"}]} | Using 'new' for protocol
            {"exit":{}} | Using exit
            """)
    void whatIsNewIsRefusedUntilTheLevelIsRaised(String json, String subject) {
        assertThatThrownBy(() -> planAtLevel(2, json)).hasMessageContaining(subject + " needs feature level 3");
        assertThat(planAtLevel(3, json).builder().changes()).hasSize(1);
    }

    @Test
    void newFieldsMayHaveTheirDefaults() {
        assertThat(planAtLevel(2, "{\"listeners\":[{}]}").builder().changes()).hasSize(1);
    }
}
