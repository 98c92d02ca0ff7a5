package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.model.ProblemException;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.MigrationItem;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores what a worker must remember about its instances across a restart. It also holds the locks that prevent a
 * reconciler and a migration from working on an instance at the same time. Thread-safe; a change is on disk when the
 * call returns.
 */
public final class InstanceMarks {

    /** A fact about an instance that its assignment does not tell. */
    public enum Mark {
        /** The source of a migration may have handed it over, so it must not run here. */
        SENT,
        /** The target of a migration has prepared it, and has not started it yet. */
        RECEIVED,
        /** The same for an instance that was not running. */
        RECEIVED_STOPPED,
        /** The target has started it, so the source's data is out of date. */
        TAKEN_OVER,
        /** The target will never start it, so the source may. */
        REFUSED,
        /** It has exited, and its restart policy leaves it stopped. */
        EXITED
    }

    /** A mark, with the number of the instance's latest migration at that time. */
    private record Entry(Mark mark, long migration) {}

    private final MasterAddressBook.TextStorage storage;
    private final Map<String, Entry> entries = new TreeMap<>();
    private final Set<String> locked = ConcurrentHashMap.newKeySet();

    /** Loads the marks. */
    public InstanceMarks(MasterAddressBook.TextStorage storage) {
        this.storage = storage;
        for (String line : storage.read().orElse("").lines().toList()) {
            String[] words = line.split(" ", -1);
            entries.put(words[0], new Entry(Mark.valueOf(words[1]), Long.parseLong(words[2])));
        }
    }

    /** Takes the exclusive right to act on an instance, if nobody has it. */
    public boolean tryLock(String instance) {
        return locked.add(instance);
    }

    /** Gives the right back; any thread may. */
    public void unlock(String instance) {
        locked.remove(instance);
    }

    /** Returns whether an instance has the mark from its latest migration. */
    private boolean has(InstanceItem instance, Mark mark) {
        return new Entry(mark, instance.getMigration().getNumber()).equals(entries.get(instance.getId()));
    }

    /** Returns whether an instance has exited for good, whatever migrations failed since. */
    public synchronized boolean hasExited(String instance) {
        return entries.containsKey(instance) && entries.get(instance).mark() == Mark.EXITED;
    }

    /** Returns whether a migration has left an instance here that was never taken over. */
    synchronized boolean wasOnlyReceived(String instance) {
        Entry entry = entries.get(instance);
        return entry != null
                && EnumSet.of(Mark.RECEIVED, Mark.RECEIVED_STOPPED, Mark.REFUSED)
                        .contains(entry.mark());
    }

    /**
     * Returns whether the masters' decision on a hand-over is still unknown here. An assignment from before the
     * migration says nothing: it may be all that survived a crash of the agent.
     */
    synchronized boolean isInDoubt(InstanceItem instance) {
        Entry entry = entries.get(instance.getId());
        MigrationItem latest = instance.getMigration();
        return entry != null
                && entry.mark() == Mark.SENT
                && (latest.getNumber() < entry.migration()
                        || (latest.getNumber() == entry.migration() && latest.getPhase() != MigrationItem.Phase.ENDED));
    }

    /** Returns whether this worker is a migration's target, and has neither started nor refused the instance. */
    synchronized boolean isArriving(InstanceItem instance) {
        return isSwitched(instance)
                && Stream.of(Mark.TAKEN_OVER, Mark.EXITED, Mark.REFUSED).noneMatch(mark -> has(instance, mark));
    }

    private static boolean isSwitched(InstanceItem instance) {
        return instance.getMigration().getPhase() == MigrationItem.Phase.SWITCHED;
    }

    /** Returns this worker's part in the migration of an instance that it owns. */
    synchronized HandoverState handover(InstanceItem instance) {
        if (isInDoubt(instance)) {
            return instance.getMigration().getPhase() == MigrationItem.Phase.ENDED
                    ? HandoverState.FORGOTTEN
                    : HandoverState.IN_DOUBT;
        }
        if (isSwitched(instance) && !has(instance, Mark.TAKEN_OVER) && !has(instance, Mark.EXITED)) {
            if (has(instance, Mark.RECEIVED)) {
                return HandoverState.ARRIVED;
            }
            return has(instance, Mark.RECEIVED_STOPPED) ? HandoverState.ARRIVED_STOPPED : HandoverState.REFUSED;
        }
        if (instance.getMigration().getAbandoned() && has(instance, Mark.SENT)) {
            return HandoverState.ABANDONED;
        }
        return wasOnlyReceived(instance.getId()) ? HandoverState.STALE_COPY : HandoverState.NONE;
    }

    /** Replaces an instance's mark. */
    public synchronized void set(InstanceItem instance, Mark mark) throws InstanceException {
        Map<String, Entry> next = new TreeMap<>(entries);
        next.put(instance.getId(), new Entry(mark, instance.getMigration().getNumber()));
        write(next);
    }

    /** Removes an instance's mark. */
    public synchronized void clear(String instance) throws InstanceException {
        Map<String, Entry> next = new TreeMap<>(entries);
        next.remove(instance);
        write(next);
    }

    private void write(Map<String, Entry> next) throws InstanceException {
        if (next.equals(entries)) {
            return;
        }
        try {
            storage.write(next.entrySet().stream()
                    .map(each -> "%s %s %d\n"
                            .formatted(
                                    each.getKey(),
                                    each.getValue().mark(),
                                    each.getValue().migration()))
                    .collect(Collectors.joining()));
        } catch (ProblemException e) {
            throw new InstanceException(
                    "Disk error on this worker: " + e.problem().message(), e);
        }
        entries.clear();
        entries.putAll(next);
    }
}
