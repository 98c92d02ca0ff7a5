package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Files that hold disk space and inodes for an emergency. Containers write with root's rights, so they also take the
 * blocks that a file system reserves for root. There are two parts, because other writers may take what the first has
 * freed. Blocks.
 */
public record DiskBallast(Path directory, HostPrograms programs) {
    /** Room for the database's next log file, which has 64 MB, and for the agent. */
    static final long BYTES = 128L << 20;

    private static final String SCRIPT = "mkdir -p \"$0\" && cd \"$0\" && touch $(seq 200) && fallocate -l $1 space";

    /** Creates the missing parts that fit into so many bytes. A file system that cannot allocate space gets none. */
    void ensure(long roomBytes) {
        Stream.of(directory.resolve("first"), directory.resolve("last"))
                .filter(Files::notExists)
                .limit(Math.max(0, roomBytes / BYTES))
                .forEach(part -> programs.tryRun("sh", "-c", SCRIPT, part.toString(), String.valueOf(BYTES)));
    }

    /** Deletes the first part. The agent creates it again once the disk has room. */
    void release() throws IOException {
        DurableFiles.deleteTree(directory.resolve("first"));
    }

    /** Deletes both parts, for an administrator's command or the node's start on a full disk. */
    public void releaseAll() throws IOException {
        DurableFiles.deleteTree(directory);
    }
}
