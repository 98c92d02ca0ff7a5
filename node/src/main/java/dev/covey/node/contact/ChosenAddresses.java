package dev.covey.node.contact;

import dev.covey.agent.platform.host.LocalAddresses;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.secretfile.SecretFile;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which address of another member's network link works from this machine. The node writes the file; commands
 * read the file, and so does the node at its next start. Thread-safe.
 */
public final class ChosenAddresses {

    private static final Logger LOG = LoggerFactory.getLogger(ChosenAddresses.class);
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_CHOICES = 256;

    private final Path file;
    private volatile List<Choice> choices;

    private record Choice(String node, String advertised, String host) {

        boolean isFor(String other, NodeLink link) {
            return node.equals(other) && advertised.equals(link.address());
        }
    }

    @StoredAt("file/chosen-addresses")
    private record Content(List<Choice> choices) {}

    /** Reads the file. A missing or damaged one holds no choices. */
    public ChosenAddresses(DataDirectory directory) {
        file = directory.chosenAddresses();
        choices = read(file);
    }

    private static List<Choice> read(Path file) {
        try {
            return SecretFile.readText(file, MAX_BYTES)
                    .map(text -> StoredJson.read(Json.utf8(text), Content.class).choices())
                    .orElse(List.of());
        } catch (ProblemException e) {
            return List.of();
        }
    }

    /** Returns the address that worked last, or else the likeliest one. */
    public String host(String node, NodeLink link) {
        if (link.hosts().size() == 1) {
            return link.address();
        }
        return choices.stream()
                .filter(choice -> choice.isFor(node, link))
                .map(Choice::host)
                .filter(link.hosts()::contains)
                .findFirst()
                .orElseGet(() -> link.hostsFrom(LocalAddresses.list()).getFirst());
    }

    /** Records an address that works. Blocks on the disk if the choice is new. */
    public synchronized void choose(String node, NodeLink link, String host) {
        Choice choice = new Choice(node, link.address(), host);
        if (choices.contains(choice)) {
            return;
        }
        if (!host.equals(link.address())) {
            LOG.info("node {} ({}) is reached at {}", node, link.address(), host);
        }
        choices = Stream.concat(Stream.of(choice), choices.stream().filter(old -> !old.isFor(node, link)))
                .limit(MAX_CHOICES)
                .toList();
        try {
            SecretFile.writeJson(file, new Content(choices));
        } catch (ProblemException e) {
            LOG.warn("cannot save the chosen addresses: {}", e.problem().message());
        }
    }
}
