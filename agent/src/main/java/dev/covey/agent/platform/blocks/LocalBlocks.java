package dev.covey.agent.platform.blocks;

import dev.covey.agent.platform.session.MasterAddressBook;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The assignments that this node refuses to run, whatever the masters say. An administrator blocks one on the node
 * itself, and the agent blocks a container that fills the disk. Blocks survive a reboot. Thread-safe; each call reads
 * the storage, because the command line writes it from another process.
 */
public final class LocalBlocks {
    private final MasterAddressBook.TextStorage storage;

    /** Keeps one line for each block in a storage. */
    public LocalBlocks(MasterAddressBook.TextStorage storage) {
        this.storage = storage;
    }

    /** Returns a sentence with the reason for each block, by the key of its assignment. */
    public synchronized Map<String, String> all() {
        Map<String, String> all = new TreeMap<>();
        storage.read().stream()
                .flatMap(String::lines)
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .forEach(words -> all.put(words[0], words[1]));
        return all;
    }

    /** Blocks an assignment. Throws a {@code ProblemException} if the disk refuses. */
    public synchronized void add(String key, String why) {
        Map<String, String> all = all();
        all.put(key, why);
        write(all);
    }

    /** Lifts a block, if there is one. Throws a {@code ProblemException} if the disk refuses. */
    public synchronized void remove(String key) {
        Map<String, String> all = all();
        if (all.remove(key) != null) {
            write(all);
        }
    }

    private void write(Map<String, String> all) {
        storage.write(all.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue() + "\n")
                .collect(Collectors.joining()));
    }
}
