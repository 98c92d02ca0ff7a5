package dev.covey.agent.platform.session;

import dev.covey.model.ProblemException;
import dev.covey.model.net.HostPort;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.MastersList;
import dev.covey.wire.v1.Master;
import dev.covey.wire.v1.Masters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the addresses of the masters that an agent can connect to. The list is signed by the cluster's CA, persisted,
 * and replaced only by a newer one. Not thread-safe.
 */
public final class MasterAddressBook {

    private static final Logger LOG = LoggerFactory.getLogger(MasterAddressBook.class);
    private static final int MAX_BYTES = 1 << 20;

    /** A master and one of its addresses. */
    record DialTarget(String master, HostPort address) {}

    private final TextStorage storage;
    private final AgentCertificates certificates;
    private final Optional<DialTarget> own;
    private volatile Masters list = Masters.getDefaultInstance();

    /** Persists a text across restarts of the agent. */
    public interface TextStorage {
        /** Returns the stored text, if any. */
        Optional<String> read();

        /** Replaces the text; throws a {@link ProblemException} on failure. */
        void write(String text);

        /** Returns storage in a file with mode 0600. */
        static TextStorage file(Path file) {
            return new TextStorage() {
                @Override
                public Optional<String> read() {
                    return SecretFile.readText(file, MAX_BYTES);
                }

                @Override
                public void write(String text) {
                    SecretFile.write(file, text);
                }
            };
        }
    }

    /** Loads the list from a file. */
    public MasterAddressBook(Path file, AgentCertificates certificates, Optional<LocalMaster> own) {
        this(TextStorage.file(file), certificates, own);
    }

    /**
     * Loads the list from storage.
     *
     * @param own this node's local address if it is a master. The agent connects to it while there is no list. The
     *     agent also uses it instead of the node's public addresses, which it may be unable to reach
     */
    public MasterAddressBook(TextStorage storage, AgentCertificates certificates, Optional<LocalMaster> own) {
        this.storage = storage;
        this.certificates = certificates;
        this.own = own.map(o -> new DialTarget(o.node(), o.address()));
        storage.read().ifPresent(text -> list = MastersList.parse(text));
    }

    /** The master that runs on this node. */
    public record LocalMaster(String node, HostPort address) {}

    /** Returns the current list. Thread-safe. */
    public Masters list() {
        return list;
    }

    /** Accepts a list if it is validly signed and newer. Returns whether the masters changed. */
    boolean learn(Masters other) {
        if (other.getMastersCount() == 0 || other.getRevision() <= list.getRevision()) {
            return false;
        }
        byte[] content = MastersList.content(other);
        if (!certificates.verify(
                MastersList.HEADING, content, other.getSignature().toByteArray())) {
            LOG.warn("ignoring a list of masters that the cluster's CA did not sign");
            return false;
        }
        boolean news = !other.getMastersList().equals(list.getMastersList());
        list = other;
        try {
            storage.write(MastersList.text(other));
        } catch (ProblemException e) {
            LOG.error("cannot save the list of masters", e);
        }
        return news;
    }

    /**
     * Returns all addresses in the order in which to try them, the active master's first. Shared addresses, such as a
     * virtual IP, come last because they may reach any master.
     *
     * @param avoided a master to try after the others, even if listed as active; empty for none
     */
    List<DialTarget> dialTargets(String avoided) {
        List<DialTarget> targets = new ArrayList<>();
        list.getMastersList().stream()
                .sorted(Comparator.comparing(Master::getActive).reversed())
                .forEach(master -> addTargets(targets, master));
        if (list.getMastersCount() == 0) {
            own.ifPresent(targets::add);
        }
        Map<HostPort, Long> owners =
                targets.stream().collect(Collectors.groupingBy(DialTarget::address, Collectors.counting()));
        targets.sort(Comparator.comparing((DialTarget target) -> owners.getOrDefault(target.address(), 0L) > 1)
                .thenComparing(target -> target.master().equals(avoided)));
        return targets;
    }

    /** Returns whether another master could take the place of the active one. */
    boolean hasSeveralMasters() {
        return list.getMastersCount() > 1;
    }

    private void addTargets(List<DialTarget> targets, Master master) {
        if (own.isPresent() && own.get().master().equals(master.getId())) {
            targets.add(own.get());
            return;
        }
        MastersList.addresses(master).forEach(address -> targets.add(new DialTarget(master.getId(), address)));
    }
}
