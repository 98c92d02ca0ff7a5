package dev.covey.node.recovery;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.master.cluster.backups.BackupTargetResolver;
import dev.covey.master.cluster.backups.S3Credentials;
import dev.covey.master.guests.backups.DataRestorePlan;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.pki.seal.SecretSealer;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Looks for the workers, pools and repositories of a backup from this machine.
 *
 * @param access opens the bucket that the backup is from
 * @param awaited names of the workers that count as alive, whatever they answer
 * @param lost names of those that count as lost
 */
public record RestoringMachine(
        Optional<S3Credentials> access, List<String> awaited, List<String> lost, InstantSource clock)
        implements DataRestorePlan.Surroundings {
    private static final int TIMEOUT_MILLIS = 3000;

    @Override
    public List<String> silent(List<Resource<NodeSpec, NodeStatus>> workers, boolean stopped) {
        List<String> names = workers.stream().map(Resource::name).toList();
        Stream.concat(awaited.stream(), lost.stream())
                .forEach(name -> FieldChecks.that(
                        names.contains(name), "NODE", "a worker that has data in the backup, and is no master", name));
        Map<String, CompletableFuture<Boolean>> answers = new LinkedHashMap<>();
        try (TaskRunner tasks = new TaskRunner("probes")) {
            for (var worker : workers) {
                CompletableFuture<Boolean> answer = new CompletableFuture<>();
                answers.put(worker.id(), answer);
                tasks.execute(() -> answer.complete(awaited.contains(worker.name())
                        || (!lost.contains(worker.name()) && (stopped || answers(worker.spec())))));
            }
            return answers.entrySet().stream()
                    .filter(each -> !each.getValue().join())
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    private static boolean answers(NodeSpec worker) {
        return worker.hosts().stream().anyMatch(host -> answers(host, NodePorts.transfers(worker.ports())));
    }

    /** A reinstalled server refuses the connection. The firewall of a worker may drop it, but lets a ping through. */
    private static boolean answers(String host, int port) {
        try {
            InetAddress address = InetAddress.getByName(host);
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
                return true;
            } catch (SocketTimeoutException _) {
                return address.isReachable(TIMEOUT_MILLIS);
            }
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public boolean hasPool(PoolSpec pool) {
        return switch (pool.driver()) {
            case DIRECTORY, BTRFS, SHARED -> Files.isDirectory(Path.of(pool.source()));
            case LVM_THIN -> HostPrograms.system().tryRun("lvs", pool.source());
            case ZFS -> HostPrograms.system().tryRun("zfs", "list", pool.source());
        };
    }

    @Override
    public boolean hasRepository(String place) {
        try {
            return (access.isPresent() || !place.startsWith(BackupSchedule.BUCKET))
                    && new BackupTargetResolver(clock)
                            .at(place, access).list().stream()
                                    .anyMatch(file -> file.name().equals("config"));
        } catch (IOException _) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the access to the bucket as a row stores it. */
    public Optional<BackupSchedule.BucketAccess> bucket(SecretSealer sealer, String row) {
        return access.map(keys -> new BackupSchedule.BucketAccess(
                keys.endpoint().toString(), keys.region(), keys.accessKey(), sealer.seal(row, keys.secretKey())));
    }
}
