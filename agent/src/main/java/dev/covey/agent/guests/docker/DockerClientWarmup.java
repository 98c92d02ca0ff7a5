package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.LogArchive;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the Docker client's classes during {@code covey-warm}, so that the JVM's class cache includes them. This saves
 * two seconds when a lost worker's instance is replaced. It calls a stub engine, because Podman would leave files on a
 * machine that may never run a container.
 */
public final class DockerClientWarmup {

    private static final Logger LOG = LoggerFactory.getLogger(DockerClientWarmup.class);

    private static final String CONTAINERS =
            "[{\"Id\": \"1\", \"State\": \"running\", \"Labels\": {\"covey.instance\": \"1\"}}]";
    private static final String ANSWER = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close\r\n"
            + "Content-Length: %d\r\n\r\n%s".formatted(CONTAINERS.length(), CONTAINERS);

    private DockerClientWarmup() {}

    /**
     * Lists the containers of a stub engine.
     *
     * @param socket where the stub listens
     * @return the number of containers: 1, or 0 after a harmless failure
     */
    public static int run(Path socket, HostsFiles files, DockerEngine.Storage storage, TaskRunner tasks, Clock clock) {
        Map<String, String> environment = Map.of(EngineSocket.VARIABLE, "unix://" + socket);
        LogArchive unused = new LogArchive(socket.resolveSibling("logs"), clock);
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                DockerEngine engine =
                        new DockerEngine("rehearsal", socket, files, unused, storage, environment, clock)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            tasks.execute(() -> answer(server));
            return engine.containers().size();
        } catch (IOException | InstanceException e) {
            LOG.debug("cannot preload the Docker client's classes", e);
            return 0;
        } finally {
            delete(socket);
        }
    }

    private static void answer(ServerSocketChannel server) {
        try (SocketChannel asking = server.accept()) {
            byte[] question = new byte[8192];
            ByteBuffer rest = ByteBuffer.wrap(question);
            while (asking.read(rest) > 0 && !isComplete(question, rest.position())) {
                LOG.trace("reading more of the request");
            }
            asking.write(ByteBuffer.wrap(ANSWER.getBytes(StandardCharsets.US_ASCII)));
        } catch (IOException e) {
            LOG.debug("the stub engine received no request", e);
        }
    }

    private static boolean isComplete(byte[] question, int length) {
        return new String(question, 0, length, StandardCharsets.US_ASCII).endsWith("\r\n\r\n");
    }

    private static void delete(Path socket) {
        try {
            Files.deleteIfExists(socket);
        } catch (IOException e) {
            LOG.debug("cannot delete the socket", e);
        }
    }
}
