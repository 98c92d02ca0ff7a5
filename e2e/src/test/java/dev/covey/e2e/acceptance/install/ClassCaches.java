package dev.covey.e2e.acceptance.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.List;

/** Checks the class caches that an installation makes. */
final class ClassCaches {

    /** How long the package and the install script let a machine make them. */
    static final Duration LIMIT = Duration.ofMinutes(3);

    private static final List<String> ALL = List.of("cli.aot", "server.aot", "worker.aot");

    private ClassCaches() {}

    /** Runs an installation. It must leave no unfinished cache, and may give up only at its time limit. */
    static void assertMadeBy(LabHost host, Runnable installation) {
        long begun = System.nanoTime();
        installation.run();
        boolean mayHaveGivenUp = System.nanoTime() - begun > LIMIT.toNanos();
        assertThat(host.run("ls /opt/covey/cache").lines().toList())
                .noneMatch(name -> name.contains(".new"))
                .matches(made -> mayHaveGivenUp || made.containsAll(ALL), "has all caches");
    }
}
