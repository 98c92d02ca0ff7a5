package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.model.ProblemException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists which instances are running, and since which boot of the machine. The next agent can then tell an instance
 * that was shut down from one that has exited by itself or has lost power. Thread-safe.
 */
public final class RunRecords {
    private static final Logger LOG = LoggerFactory.getLogger(RunRecords.class);

    private final MasterAddressBook.TextStorage storage;
    private final String boot;
    private final Map<String, String> boots = new TreeMap<>();
    private final Set<String> shutDown = new HashSet<>();
    private boolean unsaved;

    /** Whether an agent last saw an instance running, and when. */
    enum LastRun {
        /** It has never started, or an agent has seen it end. */
        ENDED,
        IN_THIS_BOOT,
        IN_EARLIER_BOOT
    }

    /**
     * Loads one line per instance, with its id and boot.
     *
     * @param boot a word that changes with each boot of this machine
     */
    public RunRecords(MasterAddressBook.TextStorage storage, String boot) {
        this.storage = storage;
        this.boot = boot;
        storage.read()
                .orElse("")
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .forEach(words -> boots.put(words[0], words[1]));
    }

    synchronized LastRun lastRun(String instance) {
        if (!boots.containsKey(instance)) {
            return LastRun.ENDED;
        }
        return boot.equals(boots.get(instance)) ? LastRun.IN_THIS_BOOT : LastRun.IN_EARLIER_BOOT;
    }

    /** Records that an instance is about to be shut down with this machine, and will not run again in this boot. */
    public synchronized void shutDown(String instance) {
        shutDown.add(instance);
        set(instance, false);
    }

    /** Records that Covey may stop an instance now. That holds until its reconciler sees it running again. */
    public void expectEnd(String instance) {
        set(instance, false);
    }

    /** A full disk must not stop an instance, so a failed write is only repeated at the next call. */
    synchronized void set(String instance, boolean running) {
        boolean runs = running && !shutDown.contains(instance);
        unsaved |= runs ? !boot.equals(boots.put(instance, boot)) : boots.remove(instance) != null;
        try {
            if (unsaved) {
                storage.write(boots.entrySet().stream()
                        .map(each -> each.getKey() + " " + each.getValue() + "\n")
                        .collect(Collectors.joining()));
                unsaved = false;
            }
        } catch (ProblemException e) {
            LOG.warn(
                    "cannot record which instances are running: {}", e.problem().message());
        }
    }
}
