package dev.covey.agent.guests.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.covey.agent.guests.instances.InstanceException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Connects to the local Podman or Docker on first use and translates its errors. Thread-safe. */
final class DockerConnection implements AutoCloseable {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(5);

    private final EngineSocket socket;
    private @Nullable DockerClient client;
    private @Nullable URI at;

    DockerConnection(EngineSocket socket) {
        this.socket = socket;
    }

    /** Returns the name of an instance's container. */
    static String name(String instance) {
        return "covey-" + instance;
    }

    boolean isAvailable() {
        return socket.isAvailable();
    }

    /** Returns the path of the engine's socket. */
    synchronized Path socket() throws IOException {
        try {
            return Path.of(socket.get().getPath());
        } catch (InstanceException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** An operation on the Docker API. */
    @FunctionalInterface
    interface ApiCall<T extends @Nullable Object> {
        T run(DockerClient client) throws IOException;
    }

    /**
     * Runs an operation.
     *
     * @param what for the error message, such as {@code to start the container}
     */
    <T extends @Nullable Object> T call(String what, ApiCall<T> call) throws InstanceException {
        try {
            return call.run(client());
        } catch (DockerException e) {
            throw failed(what, String.valueOf(e.getMessage()).strip(), e);
        } catch (IOException | RuntimeException e) {
            throw failed(what, String.valueOf(e.getMessage()), e);
        }
    }

    private static InstanceException failed(String what, String why, Exception cause) {
        return new InstanceException("Failed %s: %s.".formatted(what, why), cause);
    }

    private synchronized DockerClient client() throws IOException {
        try {
            URI now = socket.get();
            DockerClient known = client;
            if (known != null && now.equals(at)) {
                return known;
            }
            closeClient();
            var settings = DefaultDockerClientConfig.createDefaultConfigBuilder()
                    .withDockerHost(now.toString())
                    .withDockerTlsVerify(false)
                    .build();
            known = DockerClientImpl.getInstance(
                    settings,
                    new ZerodepDockerHttpClient.Builder()
                            .dockerHost(now)
                            .responseTimeout(RESPONSE_TIMEOUT)
                            .build());
            client = known;
            at = now;
            return known;
        } catch (InstanceException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void closeClient() throws IOException {
        DockerClient known = client;
        client = null;
        if (known != null) {
            known.close();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closeClient();
    }
}
