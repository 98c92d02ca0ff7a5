package dev.covey.master.cluster.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.net.VirtualIp;
import dev.covey.runtime.control.ControllerEngine;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class VirtualIpHolderTest {
    private static final VirtualIp IP = new VirtualIp("10.0.0.50", "eth0");

    private final TaskRunner tasks = new TaskRunner("tenure");
    private final EngineFixture bench = new EngineFixture(new VirtualIpController("m1"));
    private final BlockingQueue<String> done = new LinkedBlockingQueue<>();

    @AfterEach
    void stop() {
        tasks.close();
    }

    /** A machine that says what is done to it. */
    private final HostAddresses host = new HostAddresses() {
        @Override
        public void check(VirtualIp ip) {
            done.add("check");
        }

        @Override
        public void hold(VirtualIp ip, Duration lifetime) {
            done.add("hold " + lifetime);
        }

        @Override
        public void announce(VirtualIp ip) {
            done.add("announce");
        }

        @Override
        public void release(VirtualIp ip) {
            done.add("release");
        }
    };

    private CompletionStage<String> held() {
        bench.seed.cluster("c");
        bench.seed.change(
                CoreKinds.OWN_CLUSTER, "c", spec -> spec.with(StableAddress.NONE.withVirtualIp(Optional.of(IP))));
        bench.settle();
        EngineFixture.Started started = bench.started.getLast();
        return new VirtualIpHolder(host, bench.store, Clock.system())
                .effector(tasks)
                .start(started.effect(), started.scope());
    }

    @Test
    void theAddressExpiresInTheKernelBeforeATakeover() {
        Duration longest = VirtualIpHolder.STEP.plus(VirtualIpHolder.LIFETIME).plus(VirtualIpHolder.KERNEL_DELAY);
        assertThat(longest).isLessThan(VirtualIpHolder.TAKEOVER);
    }

    @Test
    void theAddressIsRenewedAndReleasedWhenUnconfigured() throws InterruptedException {
        CompletionStage<String> end = held();
        for (String step : new String[] {"check", "hold PT3S", "announce", "hold PT3S"}) {
            assertThat(done.take()).isEqualTo(step);
        }
        bench.seed.change(CoreKinds.OWN_CLUSTER, "c", spec -> spec.with(StableAddress.NONE));
        assertThat(end.toCompletableFuture().join()).isEqualTo("given up");
        assertThat(done).endsWith("release");
    }

    @Test
    void aFormerLeaderReleasesTheAddress() throws InterruptedException {
        CompletionStage<String> end = held();
        assertThat(done.take()).isEqualTo("check");
        assertThat(done.take()).startsWith("hold");
        ControllerEngine old = bench.engine();
        bench.cluster.elect("m2");
        assertThat(end.toCompletableFuture()
                        .handle((text, failure) -> failure instanceof CompletionException)
                        .join())
                .isNotNull();
        assertThat(done).endsWith("release");
        assertThat(old.isOver()).isFalse();
    }
}
