package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.hoststate.HostResource;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Asks the engine whether it is there. Otherwise a worker that only keeps replicas would find out in a failover. */
record EngineProbe(DockerConnection docker) implements HostResource {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    @Override
    public long changeCounter(long now) {
        return now / INTERVAL.toNanos();
    }

    @Override
    public Optional<String> drift() throws IOException {
        apply();
        return Optional.empty();
    }

    /** A connection starts Podman's service if that has ended. */
    @Override
    public void apply() throws IOException {
        try {
            var _ = docker.request("GET", "/_ping").responseHeader("Api-Version");
        } catch (IOException e) {
            throw new IOException("Its container engine does not answer: " + e.getMessage(), e);
        }
    }

    @Override
    public boolean asksEngine() {
        return true;
    }

    @Override
    public String remedy() {
        return "No container starts there or fails over to it. Run 'covey doctor' on that node.";
    }
}
