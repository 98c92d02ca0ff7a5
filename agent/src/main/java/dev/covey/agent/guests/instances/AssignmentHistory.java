package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Persists the cluster incarnation in which each instance or volume was last assigned to this worker. A restored
 * cluster does not know instances created after the backup, and their disks must not be deleted. Not thread-safe.
 */
public final class AssignmentHistory {

    /** Stands for all incarnations. It is higher than any real one. */
    private static final long EVERY = 999_999_999_999_999_999L;

    private final MasterAddressBook.TextStorage storage;
    private final Map<String, Long> incarnations = new TreeMap<>();

    /**
     * Loads one line per instance, with its id and incarnation. Corrupt lines are skipped, so their instances are never
     * deleted.
     */
    public AssignmentHistory(MasterAddressBook.TextStorage storage) {
        this.storage = storage;
        for (String line : storage.read().orElse("").lines().toList()) {
            if (line.matches("[a-z0-9-]+ [0-9]{1,18}")) {
                int blank = line.indexOf(' ');
                incarnations.put(line.substring(0, blank), Long.parseLong(line.substring(blank + 1)));
            }
        }
    }

    /** Returns all that can have left something on this worker. */
    public Set<String> known() {
        return new TreeSet<>(incarnations.keySet());
    }

    /**
     * Records the incarnation that assigned these instances. 0 means unknown: it overwrites nothing, and counts as the
     * first, because a cluster that was never restored cannot have lost an instance.
     */
    public void recordAssigned(Set<String> instances, long incarnation) throws IOException {
        Map<String, Long> now = new TreeMap<>(incarnations);
        instances.forEach(each -> now.merge(each, Math.max(incarnation, 1), Math::max));
        write(now);
    }

    /** Records instances that count as deleted whenever they are not assigned, even after a restore. */
    void recordDisposable(Set<String> instances) throws IOException {
        recordAssigned(instances, EVERY);
    }

    /** Forgets all instances except the given ones. */
    public void keepOnly(Set<String> instances) throws IOException {
        Map<String, Long> now = new TreeMap<>(incarnations);
        now.keySet().retainAll(instances);
        write(now);
    }

    /** Returns whether an unassigned instance was deleted, rather than lost in a restore. */
    public boolean wasDeleted(String instance, long incarnation) {
        long assignedIn = incarnations.getOrDefault(instance, 0L);
        return incarnation > 0 && (assignedIn == incarnation || assignedIn == EVERY);
    }

    private void write(Map<String, Long> now) throws IOException {
        if (now.equals(incarnations)) {
            return;
        }
        String text = now.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue() + "\n")
                .collect(Collectors.joining());
        try {
            storage.write(text);
        } catch (ProblemException e) {
            throw new IOException(e.problem().message(), e);
        }
        incarnations.clear();
        incarnations.putAll(now);
    }
}
