package dev.covey.agent.guests.instances;

import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.TrashedRootItem;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** An engine's side of the trash: it keeps the own files of single containers. Calls block. */
public interface RootTrash {
    /**
     * Names the files that are in the trash. The engine saves them before it would discard them.
     *
     * @param incarnation of the cluster; a restored one may have lost its record of files, which must not erase them
     */
    void keep(List<TrashedRootItem> roots, long incarnation);

    /** Returns the names of the saved files that have left the trash, and that no instance is to get back. */
    Set<String> unwanted(Collection<InstanceItem> assigned);

    /** Erases saved files by a name from {@link #unwanted}. */
    void erase(String name) throws InstanceException;

    /**
     * Lets a deleted container, which is stopped, give up its network and its secret files. Does nothing the second
     * time.
     */
    void retire(String instance) throws InstanceException;

    /** Returns the disk space that files in the trash take. */
    long bytes(TrashedRootItem root) throws InstanceException;

    /** Returns whether the disk that has them has reached its reserve. */
    boolean isDiskFull() throws InstanceException;
}
