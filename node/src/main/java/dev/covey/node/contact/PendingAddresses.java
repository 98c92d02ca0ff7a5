package dev.covey.node.contact;

import dev.covey.model.FieldChecks;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.secretfile.SecretFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The changes of addresses that a master has recorded without quorum. The change for each node is in a separate file,
 * so that the command and the running node need no lock. Blocks on the disk; thread-safe.
 */
public record PendingAddresses(DataDirectory directory) {

    private static final int MAX_BYTES = 64 << 10;
    private static final String SUFFIX = ".json";

    /**
     * The new network links of one node.
     *
     * @param previous the links to replace; the change is void once the node has others
     */
    @StoredAt("file/pending-addresses")
    public record Change(String node, List<NodeLink> previous, List<NodeLink> links) {

        public Change {
            FieldChecks.id("node", node);
        }
    }

    /** Records a change, in place of an earlier one for the same node. */
    public void put(Change change) {
        SecretFile.ensurePrivateDirectory(directory.pendingAddresses());
        SecretFile.writeJson(file(change.node()), change);
    }

    /** Forgets the change for a node. */
    public void remove(String node) {
        SecretFile.delete(file(node));
    }

    /** Returns all changes by node id. */
    public Map<String, Change> all() {
        Map<String, Change> all = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory.pendingAddresses())) {
            files.filter(file -> file.toString().endsWith(SUFFIX))
                    .flatMap(file -> SecretFile.readJson(file, MAX_BYTES, Change.class).stream())
                    .forEach(change -> all.put(change.node(), change));
        } catch (NoSuchFileException e) {
            // Nothing was ever recorded.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }

    private Path file(String node) {
        return directory.pendingAddresses().resolve(node + SUFFIX);
    }
}
