package dev.covey.master.platform.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.net.ClientNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class PasswordHashingPoolTest {

    private final List<Runnable> threads = new ArrayList<>();
    private final PasswordHashingPool pool = new PasswordHashingPool(threads::add);
    private final List<String> ran = new ArrayList<>();

    private Future<Boolean> submit(String network, int rank) {
        return pool.submit(Optional.of(new ClientNetwork(network)), rank, () -> ran.add(network));
    }

    @Test
    void aFloodUsesOneThreadAndIsShedInFavourOfOtherLogins() {
        List<Future<Boolean>> jobs = new ArrayList<>();
        for (int i = 0; i < 98; i++) {
            jobs.add(submit("flood", 0));
        }
        jobs.add(submit("new", 0));
        jobs.add(submit("known", PasswordHashingPool.FIRST));
        assertThat(threads).hasSize(1);
        threads.getFirst().run();

        assertThat(ran).hasSize(PasswordHashingPool.MAX_QUEUED).startsWith("known", "flood", "new");
        assertThat(jobs).filteredOn(Future::isCancelled).hasSize(100 - ran.size());
    }
}
