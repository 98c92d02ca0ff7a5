package dev.covey.e2e.acceptance;

import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.Objects;

/** Fills a cluster with a resource of every kind, by the script {@code every-kind.sh}. */
public final class EveryKind {

    /** What the file {@code /page} of the instance "blog" holds. It is on a volume, and comes from a secret. */
    public static final String PAGE = "PASSWORD=swordfish";

    private EveryKind() {}

    /** Returns the shell command that does it with the command {@code covey}. */
    public static String script() {
        return ". "
                + Objects.requireNonNull(EveryKind.class.getResource("every-kind.sh"))
                        .getPath();
    }

    /** Waits until the instance "blog" serves its page on a worker. */
    public static void awaitPage(LabHost client, LabHost worker) {
        VpnTestCluster.until(
                "the blog serves its volume",
                () -> client.tried(Duration.ofSeconds(20), "curl -s -m 5 %s:8080/page".formatted(worker.address()))
                        .contains(PAGE));
    }
}
