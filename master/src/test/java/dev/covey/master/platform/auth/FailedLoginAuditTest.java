package dev.covey.master.platform.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.net.ClientNetwork;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.runtime.time.FakeClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailedLoginAuditTest {

    private final MemoryStore store = MemoryStore.single("m1");
    private final FakeClock time = new FakeClock();
    private final FailedLoginAudit audit = new FailedLoginAudit(store, time, IdGenerator.secure());

    private List<String> lines() {
        audit.flushIfDue();
        return new Resources(store.view())
                .list(CoreKinds.AUDIT).stream()
                        .map(line -> line.spec().actor() + " " + line.spec().detail())
                        .toList();
    }

    @Test
    void aMinuteHasOneLineForEachNetworkUpToALimit() {
        for (int i = 0; i < 300; i++) {
            audit.record(new ClientNetwork("203.0.113." + i % 100), Optional.of("anna"));
        }
        assertThat(lines()).isEmpty();
        time.advance(Duration.ofMinutes(1));
        assertThat(lines())
                .hasSize(21)
                .anyMatch(line -> line.startsWith("network:203.0.113.7 3 failed logins"))
                .anyMatch(line -> line.startsWith("network:others 240 failed logins"));
        time.advance(Duration.ofMinutes(1));
        assertThat(lines()).hasSize(21);
    }
}
