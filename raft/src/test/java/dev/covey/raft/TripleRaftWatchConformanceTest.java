package dev.covey.raft;

import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.WatchConformance;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Three members keep what a watch keeps. */
@Tag("long")
class TripleRaftWatchConformanceTest extends WatchConformance {

    @TempDir Path directory;
    private Lab lab;
    private Store leader;

    @BeforeEach
    void found() {
        lab = new Lab(directory).unhurried().found(3);
        leader = lab.leader();
    }

    @AfterEach
    void end() {
        lab.close();
    }

    @Override
    protected Store store() {
        return leader;
    }

    @Override
    protected List<Store> others() {
        return List.copyOf(lab.others());
    }
}
