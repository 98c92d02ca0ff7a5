package dev.covey.store;

import dev.covey.model.net.HostPort;
import dev.covey.runtime.store.StoreView;
import dev.covey.store.etcd.RowCipher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;

/**
 * The settings of one member.
 *
 * @param node its node id, which its certificate must carry
 * @param listen the address to bind for other members
 * @param directory absolute; holds this member's files and nothing else
 * @param program the executable that {@code go/etcd} builds
 * @param cipher has the keys on a master, and none on a witness
 * @param electionTimeout reads the wanted timeout from the rows; members restart one by one to apply a change
 */
public record StoreConfig(
        String node,
        Mode mode,
        HostPort listen,
        Path directory,
        Path program,
        RowCipher cipher,
        Function<StoreView, Duration> electionTimeout) {

    /** What a member may do. */
    public enum Mode {
        /** A master that creates the database if its directory is empty. */
        FOUNDER,
        /** The only master, which has no peer to copy from and so refuses to start with damaged data. */
        ONLY_MASTER,
        /** A master that waits to be admitted if its directory is empty. */
        MASTER,
        /** Holds a copy and votes, but never becomes the active master. */
        WITNESS
    }
}
