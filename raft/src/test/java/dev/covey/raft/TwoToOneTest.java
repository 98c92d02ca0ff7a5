package dev.covey.raft;

import static dev.covey.runtime.store.Words.done;
import static dev.covey.runtime.store.Words.get;
import static dev.covey.runtime.store.Words.put;
import static dev.covey.runtime.store.Words.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.raft.server.Birth;
import dev.covey.runtime.quorum.Quorum;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of two members is taken out, and dies before it has agreed. */
@Tag("long")
class TwoToOneTest {

    @TempDir Path directory;
    private Lab lab;

    @BeforeEach
    void found() {
        lab = new Lab(directory).patient().found(1);
        Quorum quorum = lab.leader().quorum();
        lab.start(2, new Birth.Join());
        get(quorum.addLearner(lab.peer(2)));
        Lab.until(() -> quorum.caughtUp(lab.id(2)));
        get(quorum.promote(Set.of(lab.id(2))));
    }

    @AfterEach
    void end() {
        lab.close();
    }

    /** So patient a leader still believes that the other one is there. */
    @Test
    void whoStaysNeedsNobodyOnceItHasStartedAgain() {
        done(lab.leader(), put("a", "1"));
        Quorum quorum = lab.leader().quorum();
        lab.stop(2);
        CompletionStage<Void> _ = quorum.remove(lab.id(2));
        Lab.until(() -> quorum.view().changing());

        lab.restart(1);
        done(lab.leader(), put("a", "2"));
        lab.restart(1);
        assertThat(text(get(lab.leader().confirmedView()), "a")).isEqualTo("2");
        assertThat(lab.leader().quorum().view().members()).hasSize(1);
    }
}
